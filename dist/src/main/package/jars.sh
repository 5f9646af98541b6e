# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# To be sourced, after run.sh: puts the jars of a build into a package. Expects
#   build, tree, work   the directories of the build, of the package and for temporary files
#   jdk                 the JDK
#   system              such as linux-x86_64
#   moment              the time of the files in a jar that is packed anew

# Copies the jars, with the native library of RocksDB for this machine in a separate directory.
copy_jars() {
  local jar jars
  mkdir -p "$tree/app/lib" "$tree/app/native"
  # the directory may also have jars of earlier builds
  IFS=: read -ra jars <<<"$(<"$build/node.classpath")"
  (cd "$build/lib" && cp -p "${jars[@]#@lib@/}" "$tree/app/lib")
  cp -p "$build/node.classpath" "$tree/app"
  unpack_natives "$tree/app" "$jdk"
  for jar in "$tree"/app/lib/{rocksdbjni,zstd-jni,snappy-java}-*.jar; do
    [[ ! -f $jar ]] || drop_natives "$jar"
  done
}

# Removes from a jar the native libraries that this machine cannot use, or has in a separate directory.
drop_natives() {
  local file kind cpu
  case $system in
    linux-x86_64) kind='linux' cpu='x86_64|amd64|linux64' ;;
    linux-aarch64) kind='linux' cpu='aarch64' ;;
    darwin-arm64) kind='darwin|mac|osx' cpu='aarch64|arm64' ;;
    darwin-x86_64) kind='darwin|mac|osx' cpu='x86_64' ;;
    *) return 0 ;;
  esac
  # RocksDB's jar keeps none
  [[ ${1##*/} == rocksdbjni-* && -f $tree/app/native/librocksdbjni.so ]] && kind='^$'
  mkdir "$work/jar"
  (cd "$work/jar" && "$jdk/bin/jar" --extract --file "$1")
  (cd "$work/jar" && find . -name '*.so' -o -name '*.dll' -o -name '*.dylib' -o -name '*.jnilib') | while read -r file; do
    if ! grep -Eiq "$kind" <<<"$file" || ! grep -Eq "$cpu" <<<"$file"; then rm "$work/jar/$file"; fi
  done
  "$jdk/bin/jar" --create --no-manifest --date "$moment" --file "$1" -C "$work/jar" .
  rm -rf "$work/jar"
}
