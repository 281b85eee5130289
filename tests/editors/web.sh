#!/bin/bash
# Tests the playground in Chromium, and its server in Node. Installs and builds what's missing or out of date.
#
#   tests/editors/web.sh
#
# PYTHON    builds the package's wheel (default: python3)
set -euo pipefail
cd "$(dirname "$0")/../../editors/web"

[ -d node_modules ] || npm ci --ignore-scripts --no-audit --no-fund
npm run --silent check
sources=(../../splat_ls ../../grammar ../../tests/examples src python examples *.mjs ../notices.mjs *.txt package-lock.json)
if [ ! -d dist ] || [ -n "$(find "${sources[@]}" -type f -newer dist -not -name '*.pyc')" ]; then
  npm run --silent build
fi
node --test ../../tests/editors/{notices,web}.test.mjs
