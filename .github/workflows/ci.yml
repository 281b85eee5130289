name: CI
on:
  push: { branches: [main] }
  pull_request:
  schedule: [{ cron: "17 3 * * 1" }]
  workflow_call:

permissions: { contents: read }

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with: { python-version: "3.13" }
      - uses: mamba-org/setup-micromamba@v3 # .ci/run installs the engines with it.
        with: { init-shell: none }
      - name: Choose a random seed
        if: github.event_name == 'schedule'
        run: echo "SPLAT_LS_SEED=$SRANDOM" | tee -a "$GITHUB_ENV"
      - run: .ci/run
        env: { SPLAT_LS_EDITORS: "0" }

  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
        python: ["3.10", "3.14", "3.15"]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - run: git config --global core.autocrlf false # The tests compare files byte by byte.
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with: { python-version: "${{ matrix.python }}" }
      - run: python -m pip install -e ".[dev]"
      - run: python -m pytest -q -n auto
      - run: python -m pytest -q -n auto -m slow

  lowest-dependencies:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with: { python-version: "3.10" }
      - run: pipx run uv pip compile --python-version 3.10 --resolution lowest-direct --no-deps pyproject.toml -o lowest.txt
      - run: python -m pip install -r lowest.txt -e ".[dev]"
      - run: python -m pytest -q -n auto
      - run: python -m pytest -q -n auto -m slow

  editors:
    runs-on: ubuntu-latest
    container: node:22-bookworm # The editors are Debian packages, some of which Ubuntu doesn't have.
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v3
      - run: apt-get update && apt-get install --yes python3-venv
      - run: python3 -m venv .venv && .venv/bin/pip install .
      - run: PYTHON="$PWD/.venv/bin/python" tests/editors/run.sh

  action:
    strategy: { matrix: { os: [ubuntu-latest, windows-latest, macos-latest] } }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
      - uses: ./
        with: { path: tests/examples, args: --exit-zero }
