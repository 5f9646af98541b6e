# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# To be sourced by .ci/run and .ci/release: goes to the project's directory, and defines what both do.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
mkdir -p target
# shellcheck source=outside.sh
source .ci/outside.sh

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

# The directory with the S3 servers that backups are tested against, likewise.
s3=$PWD/target/s3
s3_programs=${TAPDB_S3_PROGRAMS:-}
[[ -n $s3_programs ]] || ! command -v micromamba >/dev/null || s3_programs=$s3/bin

install_programs() {
  local status=0
  step .ci/kubernetes || status=1
  [[ $mongod != "$mongodb"/* || (-x $mongod && -x $mongodb/bin/mongodump) ]] ||
    step micromamba create --quiet --yes --prefix "$mongodb" --channel conda-forge \
      mongodb=8.0.23 mongo-tools=100.13.0 || status=1
  [[ $s3_programs != "$s3"/* || (-x $s3/bin/weed && -x $s3/bin/rclone) ]] ||
    step micromamba create --quiet --yes --prefix "$s3" --channel conda-forge \
      seaweedfs=4.18 rclone=1.73.3 || status=1
  return $status
}

use_programs() {
  [[ -z $mongod ]] || export TAPDB_MONGOD=$mongod
  [[ -z $s3_programs ]] || export TAPDB_S3_PROGRAMS=$s3_programs
}

say_if_without_programs() {
  [[ -n $mongod ]] || echo "ci: nothing was tested against MongoDB: that needs micromamba, or a mongod in TAPDB_MONGOD"
  [[ -n $s3_programs ]] ||
    echo "ci: nothing was tested against S3: that needs micromamba, or weed and rclone in TAPDB_S3_PROGRAMS"
}

# For nodes that end before the optimising compiler has paid for itself.
use_quick_compiler() { export TAPDB_JAVA_OPTS="-XX:TieredStopAtLevel=1 ${TAPDB_JAVA_OPTS:-}"; }

# The nodes that tests start as processes then check all invariants, as those inside the tests' JVMs do.
use_thorough_invariants() { export TAPDB_JAVA_OPTS="-Dtapdb.thorough=true ${TAPDB_JAVA_OPTS:-}"; }
