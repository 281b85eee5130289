#!/bin/bash
# Installs a VS Code that runs in a browser (code-server), and what drives it.
#
#   tests/editors/install_vscode.sh FOLDER
set -euo pipefail
packages=(code-server@4.139.1 playwright-core@1.65.1 tm-grammars@1.32.22)
mkdir -p "$1"
cd "$1"
[ "$(cat installed 2> /dev/null)" = "${packages[*]}" ] && exit

install=(npm install --omit=dev --ignore-scripts --no-audit --no-fund --silent)
[ -f package.json ] || echo '{ "private": true }' > package.json
"${install[@]}" "${packages[@]}"
# code-server's own install script does this too, but compiles native modules that aren't needed here.
(cd node_modules/code-server/lib/vscode && "${install[@]}" && cd extensions && "${install[@]}")
echo "${packages[*]}" > installed
