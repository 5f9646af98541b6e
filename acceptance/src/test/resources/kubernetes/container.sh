# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Usage: bash container.sh HOST_NAME GIBIBYTES [SOURCE TARGET ro|rw]... -- COMMAND...
#
# Runs a command in a read-only root that has this system's /usr and the given mounts. Needs root, and new namespaces
# for mounts, processes and the host name. The command reads its memory limit where a container does, but from a plain
# file, so the control groups of this machine stay as they are.
set -euo pipefail
umask 022

readonly top=/run/container
mkdir -p $top
mount -t tmpfs -o mode=755 none $top
mkdir $top/{dev,etc,proc,sys}
echo "$1" >/proc/sys/kernel/hostname
readonly limit=$(($2 << 30))
shift 2

attach() {
  mkdir -p "$top${2%/*}"
  if [[ -d $1 ]]; then mkdir -p "$top$2"; else touch "$top$2"; fi
  mount --bind -o "$3" "$1" "$top$2"
}

for directory in /usr /bin /sbin /lib*; do attach "$directory" "$directory" ro; done
mount --rbind /dev $top/dev
mount --rbind /sys $top/sys
mount -t tmpfs -o mode=755 none $top/sys/fs/cgroup
echo $limit >$top/sys/fs/cgroup/memory.max
mount -t proc proc $top/proc
echo 'hosts: files' >$top/etc/nsswitch.conf
while [[ $1 != -- ]]; do
  attach "$1" "$2" "$3"
  shift 3
done
mount -o remount,ro $top
exec chroot $top "${@:2}"
