# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# To be sourced by the upgrade from one release, which sets release to its commit and may set set_options to further
# options of "cluster start". Builds the release, once, into target/, starts a set of it, and defines the steps of an
# upgrade. Ends the script if the clone lacks that commit.
# shellcheck source=build.sh
source "$(dirname "${BASH_SOURCE[0]}")/build.sh"

say() { echo "upgrade: $*"; }

fail() {
  say "$*" >&2
  exit 1
}

# shellcheck source=../set.sh
source "$new/acceptance/set.sh"
# processes unknown to stop_set: the clients, and a member that has not locked its directory yet
clients=()
starting=()
end_all() {
  kill "${clients[@]}" "${starting[@]}" 2>/dev/null || true
  stop_set
}
start_set "$old" ${set_options[@]+"${set_options[@]}"}
trap end_all EXIT
timeout_option='serverSelectionTimeoutMS=60000'
# user and password in URIs, once there are any
login=
set_uri+="&$timeout_option"

# Runs a file, or a script after --eval, on the set or on the member at a port.
at_set() { timeout 120 "$new/tapdb" shell "$set_uri" --quiet "$@"; }
at_member() { timeout 120 "$new/tapdb" shell "mongodb://${login}127.0.0.1:$1/?directConnection=true&$timeout_option" --quiet "${@:2}"; }

# Waits until the set has a primary and two secondaries, and sets leader and followers to their ports.
look_who_leads() {
  local ports
  ports=$(at_set --eval '
    const states = () => rs.status().members.map((one) => one.stateStr + one.name.replace(/.*:/, " ")).sort().join(" ");
    let ports;
    while (!(ports = /^PRIMARY (\d+) SECONDARY (\d+) SECONDARY (\d+)$/.exec(states()))) sleep(100);
    print(ports.slice(1).join(" "))') || fail "the set does not get a primary and two secondaries"
  read -r leader followers <<<"$ports"
  read -r -a followers <<<"$followers"
}

# Stops a member and waits until its process is gone.
end_member() {
  local pid
  pid=$(<"$set_directory/set/$1/tapdb.lock")
  kill "$pid"
  timeout 60 tail --pid="$pid" -s 0.1 -f /dev/null || fail "the member on port $1 does not end"
}

# Stops a member, starts the given version on its directory, and waits until it is a secondary. Arguments: the version's
# directory, the port, then further options.
restart_with() {
  local client log=$set_directory/$2.log
  end_member "$2"
  rm -f "$log"
  "$1/tapdb" start --replSet rs0 --dbpath "$set_directory/set/$2" --port "$2" "${@:3}" >"$log" 2>&1 &
  starting=($!)
  until grep -qs 'Waiting for connections' "$log"; do
    kill -0 $! 2>/dev/null || fail "the member on port $2 did not start: $(tail -n 3 "$log")"
    sleep 0.1
  done
  starting=()
  # once it has this write, the primary no longer reports the state of the former process
  at_set --eval "
    db.getSiblingDB('restarts').all.insertOne({}, {writeConcern: {w: 3}});
    while (!rs.status().members.some((one) => one.name.endsWith(':$2') && /PRIMARY|SECONDARY/.test(one.stateStr))) sleep(100);
    $(<"$here/catalog.js")" >/dev/null
  for client in "${clients[@]}"; do
    kill -0 "$client" 2>/dev/null || fail "a client has ended: $(tail -n 5 "$set_directory"/*.client)"
  done
  say "the member on port $2 runs $("$1/tapdb" --version) ${*:3}"
}

# Starts a client with its own database. Arguments: its name, then the command of its shell.
start_client() {
  local name=$1
  shift
  timeout 900 "$@" "${set_uri/\/\?//$name?}&w=majority" --quiet "$here/load.js" >"$set_directory/$name.client" 2>&1 &
  clients+=($!)
}

# Lets the clients check what they have written, and end.
end_clients() {
  local client
  at_set --eval 'db.getSiblingDB("end").now.insertOne({})' >/dev/null
  for client in "${clients[@]}"; do
    wait "$client" || fail "a client has failed: $(tail -n 5 "$set_directory"/*.client)"
  done
  clients=()
  for client in "$set_directory"/*.client; do
    say "$(basename "$client" .client): $(tail -n 1 "$client")"
    rm "$client"
  done
  at_set --eval 'db.getSiblingDB("end").now.deleteMany({})' >/dev/null
}

# Fails unless all members have the same documents and indexes, and find them valid.
compare_members() {
  local port
  # all members have applied this write, and so everything before it
  at_set --eval 'db.getSiblingDB("end").now.insertOne({}, {writeConcern: {w: 3}})' >/dev/null
  for port in "$leader" "${followers[@]}"; do
    at_member "$port" "$here/content.js" >"$set_directory/$port.content"
    diff "$set_directory/$leader.content" "$set_directory/$port.content" >&2 || fail "the members on $leader and $port differ"
  done
  at_member "$leader" "$here/compare.js" || fail "the comparison of the members has failed"
}
