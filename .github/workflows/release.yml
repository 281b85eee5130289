# Publishes a tag such as v1.2.3.
# docs/contributing/releasing.md says how to set up each store, and what to do if a job fails.
# A manual run is a rehearsal, even on a tag: it tests and builds, and publishes nothing.
name: Release
on:
  push: { tags: ["v*"] }
  workflow_dispatch:

permissions: { contents: read }

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with: { python-version: "3.13" }
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - run: python -m pip install -e ".[dev]"
      - name: Build the wheel, the sdist and the extension
        run: |
          if [ "$GITHUB_EVENT_NAME" = push ]; then
            tag=$GITHUB_REF_NAME
          else
            tag=v$(python -m hatchling version)
          fi
          python -m scripts.build_release "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$tag"
      - run: python -m pytest -q -m packaging tests/packaging/test_release.py
      - uses: actions/upload-artifact@v7
        with: { name: release, path: dist, if-no-files-found: error, overwrite: true }

  # No job below needs another of them, so each can fail alone. Each also works if its version is already published.

  github:
    needs: [ci, build]
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    permissions: { contents: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { name: release, path: dist }
      - name: Attach the files to the release
        env: { GH_TOKEN: "${{ github.token }}", GH_REPO: "${{ github.repository }}" }
        # The release already exists if it was written on GitHub's website, or if this job has run before.
        run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" dist/* --clobber
            gh release edit "$GITHUB_REF_NAME" --draft=false
          else
            gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --generate-notes
          fi

  image:
    needs: [ci, build]
    runs-on: ubuntu-latest
    permissions: { contents: read, packages: write }
    steps:
      - uses: actions/checkout@v6
      - run: docker build --tag splat-ls .
      - name: Push the image
        if: github.event_name == 'push'
        env: { TOKEN: "${{ github.token }}" }
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,} # Image names are lowercase.
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          for tag in "$GITHUB_REF_NAME" latest; do
            docker tag splat-ls "$image:$tag"
            docker push "$image:$tag"
          done

  pypi:
    needs: [ci, build]
    if: github.event_name == 'push' && vars.PUBLISH_TO_PYPI == 'true'
    runs-on: ubuntu-latest
    environment: pypi
    permissions: { id-token: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { name: release, path: dist }
      - run: rm dist/*.vsix # The next step uploads all of dist/.
      - uses: pypa/gh-action-pypi-publish@release/v1
        with: { skip-existing: true }

  marketplace:
    needs: [ci, build]
    if: github.event_name == 'push' && vars.PUBLISH_TO_MARKETPLACE == 'true'
    runs-on: ubuntu-latest
    environment: marketplace
    permissions: { id-token: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { name: release, path: dist }
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - uses: azure/login@v3
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          allow-no-subscriptions: true
      # The owner needs this ID to make the identity a member of the publisher, and only the identity can look it up.
      # The resource is Azure DevOps, which runs the Marketplace.
      - name: Show the member ID
        run: >-
          az rest --url https://app.vssps.visualstudio.com/_apis/profile/profiles/me
          --resource 499b84ac-1321-427f-aa17-267ca6975798 --query id --output tsv
      - run: npx --yes --ignore-scripts @vscode/vsce@3.9.2 publish --azure-credential --skip-duplicate --packagePath dist/*.vsix

  open-vsx:
    needs: [ci, build]
    if: github.event_name == 'push' && vars.PUBLISH_TO_OPEN_VSX == 'true'
    runs-on: ubuntu-latest
    environment: open-vsx
    steps:
      - uses: actions/download-artifact@v8
        with: { name: release, path: dist }
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - run: npx --yes --ignore-scripts ovsx@1.3.0 publish --skip-duplicate dist/*.vsix
        env: { OVSX_PAT: "${{ secrets.OVSX_PAT }}" }
