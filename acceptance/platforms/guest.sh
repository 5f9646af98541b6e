# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034 # its caller reads variables
#
# To be sourced by a test in a virtual machine. Installs what this machine lacks, makes the packages and the guest's
# system unless target/ has them, and defines how to start the guest and reach it. The guest reaches nothing, and ends
# with the script. TAPDB_TEST_PORT chooses the first of its ports on 127.0.0.1.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
cache=$root/target/platforms
name=${0##*/}${1:+-$1}
# the disks and logs of this run; the logs stay
run=$cache/$name

say() { printf '%s: %d:%02d %s\n' "$name" $((SECONDS / 60)) $((SECONDS % 60)) "$*"; }

fail() {
  say "FAILED: $*" >&2
  exit 1
}

# Fails unless a value is the wanted one. Arguments: what it is, the value, the wanted one.
demand() { [[ $2 == "$3" ]] || fail "$1 is '$2' instead of '$3'"; }

# Repeats a command until it succeeds, while the guest runs. Arguments: what that means, then the command.
await() {
  local deadline=$((SECONDS + 600))
  until "${@:2}"; do
    kill -0 "$qemu" 2>/dev/null || fail "the guest has ended before $1: $(<"$run/qemu.log")"
    ((SECONDS < deadline)) || fail "ten minutes have passed before $1"
    sleep 0.5
  done
}

# --- what a guest is made of ---

install_programs() {
  local each absent=()
  for each in debootstrap:debootstrap mke2fs:e2fsprogs ssh:openssh-client zstd:zstd buildah:buildah; do
    command -v "${each%:*}" >/dev/null || absent+=("${each#*:}")
  done
  ((${#absent[@]} > 0)) || return 0
  say "installing ${absent[*]}"
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "${absent[@]}" && return
  fail "apt-get could not install ${absent[*]}"
}

# Sets version, and deb and archive to the packages of these sources.
make_packages() {
  version=$("$root/tapdb" --version)
  version=${version#tapdb }
  deb=$root/target/packages/tapdb_${version}_amd64.deb
  archive=$root/target/packages/tapdb-$version-linux-x86_64.tar.gz
  [[ -f $archive && -f $deb && -z $(find "$root"/{,*/}pom.xml "$root"/*/src/main -newer "$deb" -print -quit) ]] ||
    "$root/tapdb" package
}

# Sets system to the directory that guest/make has filled.
make_system() {
  system=$cache/system-$(cd "$here/guest" && find . -type f | LC_ALL=C sort | xargs sha256sum | sha256sum | cut -c 1-12)
  [[ ! -d $system ]] || return 0
  say "making the guest's system"
  rm -rf --one-file-system "$cache"/system-*
  "$here/guest/make" "$system.part" >"$run/make.log" 2>&1 || fail "the system cannot be made: $(tail "$run/make.log")"
  mv "$system.part" "$system"
}

# Makes the disks of a new guest. In /mnt, it finds these files and what the test has put into $run/files.
new_guest() {
  (($# == 0)) || install -m 755 "$@" "$run/files"
  disk_of files
  cp --sparse=always "$system/root.img" "$run"
}

# Turns a directory in $run into a disk of that name, without mounting anything.
disk_of() {
  mke2fs -q -t ext4 -O ^has_journal -d "$run/$1" "$run/$1.img" 2G >/dev/null
  rm -rf --one-file-system "${run:?}/$1"
}

# --- the running guest ---

# Prints the first of four unused ports: below the ephemeral range, and above the ports of the Java tests.
free_port() {
  local first
  while first=$((30100 + SRANDOM % 2500)); do
    grep -qsE "$(printf ':%04X |' $first $((first + 1)) $((first + 2)) $((first + 3)))^$" /proc/net/tcp{,6} || break
  done
  echo $first
}

# Runs a command line as root in the guest.
guest() { timeout --foreground 1800 ssh -F "$run/ssh.conf" guest "$@"; }

# Runs an action of client.mjs on this machine, against the node in the guest.
client() { timeout --foreground 1800 node "$here/client.mjs" "$run" "$port" "$@"; }

answers() { guest true 2>/dev/null; }

# Starts the guest with further arguments of QEMU, and waits until it takes commands. Its clock advances by 2 ns for an
# instruction, so it does not see how slow it is, and its timers and timeouts do not take over.
power_on() {
  local console=$run/console-$((++boots)).log usr=$system/emulator/usr
  # emulation makes each of these costly, as it does a second processor
  local haste='mitigations=off norandmaps init_on_alloc=0 cryptomgr.notests preempt=none'
  "$usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2" --library-path "$usr/lib/x86_64-linux-gnu" "$usr/bin/qemu-system-x86_64" \
    -L "$usr/share/qemu" -L "$usr/share/seabios" -no-user-config -nodefaults -display none -serial "file:$console" \
    -machine q35 -accel tcg -icount shift=1 -cpu Westmere -smp 1 -m 4G -device virtio-rng-pci \
    -kernel "$system/kernel" -initrd "$system/initrd" \
    -append "root=/dev/vda rw net.ifnames=0 console=ttyS0 quiet systemd.show_status=yes $haste" \
    -drive "if=virtio,format=raw,cache=unsafe,file=$run/root.img" \
    -drive "if=virtio,format=raw,readonly=on,file=$run/files.img" \
    -device virtio-net-pci,netdev=host,romfile= \
    -netdev "user,id=host,restrict=on,ipv6=off,hostfwd=tcp:127.0.0.1:$port-:27000,hostfwd=tcp:127.0.0.1:$((port + 1))-:22" \
    "$@" </dev/null >"$run/qemu.log" 2>&1 &
  qemu=$!
  # a QEMU that boots has got its ports
  await "it boots" grep -qsa 'Started.*ssh\.service' "$console"
  await "it takes commands" answers
}

power_off() {
  [[ -n $qemu ]] || return 0
  kill -KILL "$qemu" 2>/dev/null || true
  wait "$qemu" 2>/dev/null || true
  qemu=
  ssh -F "$run/ssh.conf" -O exit guest 2>/dev/null || true
}

finish() {
  local status=$?
  if ((status != 0)); then
    ! kill -0 "$qemu" 2>/dev/null ||
      timeout 30 ssh -F "$run/ssh.conf" guest journalctl --lines 2000 >"$run/journal.log" 2>&1 || true
    ((boots == 0)) || say "FAILED; the logs are in $run" >&2
  fi
  power_off
  jobs -p | xargs -r kill 2>/dev/null || true
  rm -rf "$run"/{*.img,files} "$sockets"
}

# Runs this test once with each of these arguments, and exits. A guest has one processor, so they all run at once.
in_parallel() {
  local part parts=() status=0
  for part; do
    TAPDB_TEST_PORT=$((port + 2 * ${#parts[@]})) "$0" "$part" &
    parts+=($!)
  done
  for part in "${parts[@]}"; do
    wait "$part" || status=1
  done
  exit $status
}

# --- the manual ---

# Prints the one command in the code blocks of a page of docs/start that begins so, with its continued lines.
from_manual() {
  local found
  # shellcheck disable=SC2016 # the fences of a code block
  found=$(sed -n '/^```/,/^```/p' "$root/docs/start/$1" | sed -e :more -e '/\\$/{N; s/\\\n *//; b more}' |
    awk -v start="$2" 'index($0, start) == 1' | sort -u)
  [[ -n $found && $found != *$'\n'* ]] || fail "docs/start/$1 has not exactly one command that begins with: $2"
  echo "$found"
}

[[ $(uname -sm) == 'Linux x86_64' ]] || fail "this test needs Linux on x86-64"
((EUID == 0)) || fail "this test needs root, for debootstrap"
PATH+=:/usr/sbin:/sbin
rm -rf "$run"
umask 022
mkdir -p "$run/files"
install_programs
# shellcheck source=../npm.sh
source "$root/acceptance/npm.sh"
fetch_clients "$root" || fail "$missing"
export NODE_PATH=$modules/node_modules
make_packages
make_system

port=${TAPDB_TEST_PORT:-$(free_port)}
qemu=
boots=0
# the path of a socket has to be short
sockets=$(mktemp -d)
trap finish EXIT
cat >"$run/ssh.conf" <<TEXT
HostName 127.0.0.1
Port $((port + 1))
User root
IdentityFile "$system/key"
IdentitiesOnly yes
IdentityAgent none
HostKeyAlias guest
UserKnownHostsFile "$system/known_hosts"
StrictHostKeyChecking yes
BatchMode yes
ConnectTimeout 60
KexAlgorithms curve25519-sha256
ControlMaster auto
ControlPath "$sockets/ssh"
ControlPersist yes
LogLevel error
TEXT
