# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# To be sourced by a script that sets release to a commit. Builds that release, once, into target/, and this version.
# Sets old and new to their directories. Fails if the clone lacks that commit.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
new=$(cd "$here/../.." && pwd)
old=$new/target/release-$release
if ! git -C "$new" cat-file -e "$release^{tree}" 2>/dev/null; then
  echo "upgrade: the released commit $release is not in this clone, so no set can be upgraded from it" >&2
  exit 1
fi

if [[ ! -d $old ]]; then
  rm -rf "$old.part"
  mkdir -p "$old.part"
  git -C "$new" archive "$release" | tar -x -C "$old.part"
  mv "$old.part" "$old"
fi
# short-lived processes do not need the optimising compiler
export TAPDB_JAVA_OPTS="-XX:TieredStopAtLevel=1 ${TAPDB_JAVA_OPTS:-}"
"$old/tapdb" shell --help >/dev/null
"$new/tapdb" build
