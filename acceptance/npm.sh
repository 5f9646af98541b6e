# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034 # its caller reads variables
#
# To be sourced: fetch_clients ROOT has npm download mongosh and the Node driver, once, and sets modules to the
# directory from which scripts can import them. Fails with the reason in missing if that is not possible.

fetch_clients() {
  local wanted=$1/acceptance/clients/package.json
  modules=$1/target/clients
  missing="npm is not there"
  command -v npm >/dev/null && command -v node >/dev/null || return 1
  mkdir -p "$modules"
  cmp -s "$wanted" "$modules/package.json" && [[ -d $modules/node_modules ]] && return
  cp "$wanted" "$modules/package.json"
  # the scripts would compile optional native modules, for SSH and the like
  npm install --prefix "$modules" --ignore-scripts --no-audit --no-fund --no-progress --loglevel=error && return
  rm -rf "$modules"
  missing="npm could not fetch mongosh and the Node driver"
  return 1
}
