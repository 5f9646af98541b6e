# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# To be sourced by the upgrade from a release that has access control, which sets release to its commit and level to the
# feature level of its links. Upgrades a set with links, a job and a named reader, while clients of both versions write
# and read. One member is downgraded and upgraded again on the way.
set_options=(--auth)
# shellcheck source=steps.sh
source "$(dirname "${BASH_SOURCE[0]}")/steps.sh"

keys=(--keyFile "$set_directory/set/keyfile")
login=root:$(<"$set_directory/set/password")@
set_uri="${set_uri/:\/\//://$login}&authSource=admin"

with_copies() { at_set --eval "$(<"$here/copies.js"); $1"; }

with_copies "define($level)"
start_client old "$old/tapdb" shell
start_client new "$new/tapdb" shell

look_who_leads
for port in "${followers[@]}" "$leader"; do
  restart_with "$new" "$port" "${keys[@]}"
done

# the level is as it was, so a member can go back, and what is defined meanwhile must not shut it out
look_who_leads
old_one=${followers[0]}
restart_with "$old" "$old_one" "${keys[@]}"
with_copies "mirror('mixed', $level)"
[[ $(at_set "$here/transaction.js") == 2 ]] || fail "a set of both versions does not commit a transaction"
restart_with "$new" "$old_one" "${keys[@]}"
end_clients

with_copies 'mirror("upgraded", 5); check()'
look_who_leads
compare_members
