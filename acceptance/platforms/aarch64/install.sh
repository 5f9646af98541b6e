# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# To be sourced, with root, work, jdk and fail defined: makes an installation of TapDB for Arm that runs on this machine.
# Nothing is installed on the machine, and the kernel is not told about the emulator.

# Debian 12 has no JDK 25. In Debian 13, qemu-user has the static emulators.
readonly suite=trixie emulator=qemu-user:amd64
readonly arm_packages=(libc6 libgcc-s1 libstdc++6 zlib1g openjdk-25-jre-headless)
readonly fetched=$root/target/arm/$suite
readonly arm_java=$fetched/system/usr/lib/jvm/java-25-openjdk-arm64

# Unpacks the emulator, and a system for Arm with Java, unless an earlier run has. apt keeps its state beside them.
fetch_system() {
  local part=$fetched.part keyring=/usr/share/keyrings/debian-archive-keyring.gpg file
  [[ ! -d $fetched ]] || return 0
  [[ -r $keyring ]] || fail "$keyring is missing: install debian-archive-keyring"
  rm -rf "$part"
  mkdir -p "$part"/{apt/lists/partial,system}
  touch "$part/apt/status"
  echo "deb [signed-by=$keyring] ${TAPDB_DEBIAN_MIRROR:-http://deb.debian.org/debian} $suite main" >"$part/apt/sources.list"
  local apt=(apt-get -qq -o "Dir::State=$part/apt" -o "Dir::State::status=$part/apt/status" -o "Dir::Cache=$part/apt"
    -o "Dir::Etc::sourcelist=$part/apt/sources.list" -o Dir::Etc::sourceparts=- -o "APT::Sandbox::User=$(id -un)"
    -o APT::Architecture=arm64 -o APT::Architectures::=amd64 -o Acquire::Languages=none)
  # the machine's hooks would work on its own lists and caches
  printf '#clear APT::Update::%s;\n' Pre-Invoke Post-Invoke Post-Invoke-Success >"$part/apt/apt.conf"
  apt+=(-c "$part/apt/apt.conf")
  (cd "$part/apt" && "${apt[@]}" --error-on=any update && "${apt[@]}" download "$emulator" "${arm_packages[@]}") ||
    fail "the emulator and Java for Arm could not be fetched from Debian $suite"
  for file in "$part"/apt/*_arm64.deb; do dpkg-deb --extract "$file" "$part/system"; done
  dpkg-deb --fsys-tarfile "$part"/apt/*_amd64.deb | tar -C "$part" --strip-components=3 -xf - ./usr/bin/qemu-aarch64
  ln -s usr/lib "$part/system/lib"
  # Java's configuration is in /etc
  find "$part/system" -type l -lname '/*' | while IFS= read -r file; do
    ln -sfnr "$part/system$(readlink "$file")" "$file"
  done
  rm -rf "$part/apt"
  mv "$part" "$fetched"
}

# Lays out in a directory what the archive for Arm has: its launcher, and its jars without the libraries of other
# systems. In place of the runtime's java stands a script that starts the emulator, with the processor of a Graviton2.
lay_out() (
  # shellcheck disable=SC2034 # for jars.sh
  local tree=$1 build=$root/target/dist/current system=linux-aarch64 moment=2000-01-01T00:00:00Z
  # shellcheck source=/dev/null # its variables are not those of the test
  source "$root/dist/src/main/jvm/run.sh"
  # shellcheck source=dist/src/main/package/jars.sh
  source "$root/dist/src/main/package/jars.sh"
  # shellcheck disable=SC2317,SC2329 # called by run.sh
  uname() { echo Linux aarch64; }
  copy_jars
  mkdir -p "$tree/bin" "$tree/runtime/bin"
  cp "$root/dist/src/main/package/tapdb" "$tree/bin"
  cp -R "$root/dist/src/main/jvm" "$tree"
  cp "$arm_java/release" "$tree/runtime"
  echo 25 >"$tree/runtime/version"
  local java=("$fetched/qemu-aarch64" -cpu neoverse-n1 -L "$fetched/system" "$arm_java/bin/java")
  # Java would start other programs through a helper, which the kernel cannot run
  java+=(-Djdk.lang.Process.launchMechanism=FORK)
  # a package has archives of classes that are verified already; here, that would take long at every start
  java+=(-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote)
  printf '#!/usr/bin/env bash\nexec %s"$@"\n' "$(printf '%q ' "${java[@]}")" >"$tree/runtime/bin/java"
  # the runtime of a package has this too
  printf '#!/usr/bin/env bash\nexec %q -m jdk.compiler/com.sun.tools.javac.Main "$@"\n' "$tree/runtime/bin/java" >"$tree/runtime/bin/javac"
  chmod +x "$tree"/runtime/bin/*
)
