# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# To be sourced: names the data of tests that are not part of the project, if they are in a directory next to it. A
# variable that is set already stays. No other file may name a directory outside the project.

name_if_there() {
  local directory
  directory=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../shared/$2" 2>/dev/null && pwd) || return 0
  export "$1=${!1:-$directory}"
}

name_if_there CONFORMANCE conformance
name_if_there DOCUMENTS data
name_if_there RELEASED_DIRECTORIES released
