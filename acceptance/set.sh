# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034 # its caller reads variables
#
# To be sourced: start_set ROOT [OPTION]... starts a set of three members, which is stopped when the script exits, and
# sets set_uri to its URI. TAPDB_TEST_PORT chooses the first port.

start_set() {
  local root=$1 base
  set_root=$root
  set_directory=$(mktemp -d)
  trap stop_set EXIT
  # below the ephemeral range, and above the ports of the Java tests, which may run at the same time
  base=${TAPDB_TEST_PORT:-$((30100 + RANDOM % 2500))}
  "$root/tapdb" cluster start --dir "$set_directory/set" --base-port "$base" --setParameter enableTestCommands=1 "${@:2}"
  set_uri="mongodb://127.0.0.1:$base,127.0.0.1:$((base + 1)),127.0.0.1:$((base + 2))/?replicaSet=rs0"
}

stop_set() {
  "$set_root/tapdb" cluster stop --dir "$set_directory/set" >/dev/null || true
  rm -rf "$set_directory"
}
