# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# To be sourced by .ci/run and .ci/release: goes to the project's directory, and defines what both do.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
mkdir -p target

# Runs a command, and says how it ended and how long it took.
step() {
  local begun=$SECONDS status=0
  "$@" || status=$?
  echo "ci: $* ended with $status after $((SECONDS - begun)) s"
  return $status
}

# The MongoDB that tests compare with: the one that is named, or else one that install_programs gets.
mongodb=$PWD/target/mongodb
mongod=${TAPDB_MONGOD:-}
[[ -n $mongod ]] || ! command -v micromamba >/dev/null || mongod=$mongodb/bin/mongod

install_programs() {
  local status=0
  step .ci/kubernetes || status=1
  [[ $mongod != "$mongodb"/* || (-x $mongod && -x $mongodb/bin/mongodump) ]] ||
    step micromamba create --quiet --yes --prefix "$mongodb" --channel conda-forge \
      mongodb=8.0.23 mongo-tools=100.13.0 || status=1
  return $status
}

use_mongodb() {
  [[ -z $mongod ]] || export TAPDB_MONGOD=$mongod
}

say_if_without_mongodb() {
  [[ -n $mongod ]] || echo "ci: nothing was tested against MongoDB: that needs micromamba, or a mongod in TAPDB_MONGOD"
}

# For nodes that end before the optimising compiler has paid for itself.
use_quick_compiler() { export TAPDB_JAVA_OPTS="-XX:TieredStopAtLevel=1 ${TAPDB_JAVA_OPTS:-}"; }
