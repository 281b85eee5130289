# Publishes a tag such as v0.3.0 to PyPI, both marketplaces for VS Code extensions, and GitHub's registry.
name: Release
on:
  push: { tags: ["v*"] }

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  pypi:
    needs: ci
    runs-on: ubuntu-latest
    environment: release
    permissions: { contents: read, id-token: write }
    steps:
      - uses: actions/checkout@v6
      - run: grep --quiet "\"${GITHUB_REF_NAME#v}\"" splat_ls/__init__.py # The tag has to be the version.
      - run: pipx run build==1.6.1
      - uses: pypa/gh-action-pypi-publish@release/v1

  vscode:
    needs: pypi
    runs-on: ubuntu-latest
    environment: release
    defaults: { run: { working-directory: editors/vscode } }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - run: npm ci --ignore-scripts && npm --prefix ../web ci --ignore-scripts
      - run: npm run package
      - run: npx vsce publish --packagePath splat-ls.vsix
        env: { VSCE_PAT: "${{ secrets.VSCE_PAT }}" }
      - run: npx ovsx@1.3.0 publish splat-ls.vsix
        env: { OVSX_PAT: "${{ secrets.OVSX_PAT }}" }

  image:
    needs: pypi
    runs-on: ubuntu-latest
    permissions: { contents: read, packages: write }
    steps:
      - uses: actions/checkout@v6
      - uses: docker/login-action@v4
        with: { registry: ghcr.io, username: "${{ github.actor }}", password: "${{ github.token }}" }
      - run: echo "IMAGE=ghcr.io/${GITHUB_REPOSITORY,,}" >> "$GITHUB_ENV" # Image names are lowercase.
      - uses: docker/build-push-action@v7
        with: { push: true, tags: "${{ env.IMAGE }}:latest,${{ env.IMAGE }}:${{ github.ref_name }}" }
