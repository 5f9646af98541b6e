#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Brings today's documents of db1.mt from cluster A to cluster B by way of a directory.
# Usage: sync.sh URI_OF_A URI_OF_B BACKUP_DIR RESTORE_DIR
set -euo pipefail

(($# == 4)) || { echo "Usage: sync.sh URI_OF_A URI_OF_B BACKUP_DIR RESTORE_DIR" >&2; exit 2; }
readonly a=$1 b=$2 backup_dir=$3 restore_dir=$4
# The launcher of the checkout or the archive that has this script, or else the installed one.
top=$(dirname "$0")/../..
tapdb=${TAPDB:-$(PATH=$top:$top/bin:$PATH type -P tapdb)} || { echo "sync.sh: tapdb is not on the PATH" >&2; exit 2; }
# shellcheck disable=SC2016 # the variables are the database's
readonly today='{"Timestamp": {"$gte": "$$TODAY", "$lt": "$$NOW"}}'

"$tapdb" backup "$a" --dir "$backup_dir" --ns db1.mt --query "$today" --keep 7

# Between two machines, give rsync user@host:directory, and run the restore there with ssh.
if command -v rsync >/dev/null; then
  rsync -a --delete-after "$backup_dir/" "$restore_dir/"
else
  mkdir -p "$restore_dir" && cp -Rf "$backup_dir/." "$restore_dir/"
fi

"$tapdb" restore "$b" --dir "$restore_dir" --ns db1.mt --upsert
