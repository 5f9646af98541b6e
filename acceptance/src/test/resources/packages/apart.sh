# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Usage: bash apart.sh DIRECTORY FILE SCRIPT [ARGUMENT]...
#
# Runs a script as root in a copy of this system, in which it may install packages: it sees all files, but what it
# writes goes to DIRECTORY, and its processes end with it. FILE is there as /package. Exits with 77 if this system does
# not allow such a copy.
set -euo pipefail

directory=$(cd "$1" && pwd -P)
package=$(realpath "$2")
script=$(<"$3")
shift 3
((EUID == 0)) && command -v unshare dpkg setpriv >/dev/null || exit 77
mkdir -p "$directory"/{changes,work,root}
# its name may have characters that mount would misread
cd "$directory"

# shellcheck disable=SC2016 # another shell runs it
copy='
  set -euo pipefail
  mount -t overlay overlay -o lowerdir=/,upperdir=changes,workdir=work root || exit 77
  mount -t proc proc root/proc
  mount --rbind /dev root/dev
  touch root/package
  mount --bind "$1" root/package
  exec chroot root bash -euo pipefail -c "$2" apart "${@:3}"'
exec unshare --mount --pid --fork --kill-child bash -c "$copy" apart "$package" "$script" "$@"
