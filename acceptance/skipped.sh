# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# To be sourced: skipped NAME REASON says that a script leaves out a test, and notes that in the file that TAPDB_SKIPPED
# names, as SkippedTests does for JUnit. A release fails by that file.

skipped() {
  echo "skipped $1: $2"
  [[ -z ${TAPDB_SKIPPED:-} ]] || echo "$1: $2" >>"$TAPDB_SKIPPED"
}
