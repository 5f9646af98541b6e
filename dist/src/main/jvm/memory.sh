# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# To be sourced, after flags.sh: divides --memoryMB among the parts of a node. The JVM needs the sizes of heap and
# direct memory before it starts, so the launcher looks for the option; the node checks that it found the right value.

readonly min_memory=768

# Sets wanted_memory to the value of --memoryMB among these arguments or else in the configuration file that they
# name, or to nothing.
find_wanted_memory() {
  local argument before='' config='' line LC_ALL=C
  local key=$'^([^#]*[[:space:]{,."\'])?memoryMB["\']?[[:space:]]*[:=][[:space:]]*["\']?([0-9]+%?)'
  wanted_memory=
  for argument; do
    case $before=$argument in
      --memoryMB=*) wanted_memory=$argument ;;
      --config=* | -f=*) config=$argument ;;
    esac
    case $argument in
      --memoryMB=*) wanted_memory=${argument#*=} ;;
      --config=* | -f=*) config=${argument#*=} ;;
    esac
    before=${argument/=/ }
  done
  # a pipe can be read only once, and is left to the node
  [[ -z $wanted_memory && -f $config && -r $config ]] || return 0
  while IFS= read -r line || [[ -n $line ]]; do
    [[ ${line#$'\xef\xbb\xbf'} =~ $key ]] && wanted_memory=${BASH_REMATCH[2]}
  done <"$config"
  return 0
}

# Sets heap to the MiB of the last -Xmx among these flags, if there is one.
take_heap() {
  local last='.*-Xmx([0-9]+)([kKmMgGtT]?)'
  [[ $1 =~ $last ]] || return 0
  heap=$((10#${BASH_REMATCH[1]}))
  case ${BASH_REMATCH[2]} in
    '') heap=$((heap >> 20)) ;;
    [kK]) heap=$((heap >> 10)) ;;
    [gG]) heap=$((heap << 10)) ;;
    [tT]) heap=$((heap << 20)) ;;
  esac
}

# Divides so many MiB into heap, direct, cache and runtime.
divide_memory() {
  # classes, compiled code, stacks and RocksDB's own buffers; the collector's tables and malloc's waste grow with the rest
  runtime=$((192 + $1 / 16))
  local replication=128 connections
  local rest=$(($1 - runtime - replication))
  # a large heap only makes collections longer, and beyond 31 GiB its references take twice the space
  heap=$((rest * 7 / 10))
  ((heap > 512 + rest / 3)) && heap=$((512 + rest / 3))
  ((heap > 31744)) && heap=31744
  # the serial collector of such machines stops the node for as long as it takes to move all that is live
  ((processors < 4 && heap > 4096)) && heap=4096
  take_heap "${TAPDB_JAVA_OPTS:-}"
  # the limit of the account of connections: see MemoryShares
  connections=$(((heap * 3 + 15) / 16))
  ((connections < 80)) && connections=80
  direct=$((connections + replication))
  cache=$(($1 - runtime - heap - direct))
  # only a heap of the user's can leave so little
  ((cache < 32)) && cache=32
  return 0
}

# Adds to the flags of a node those that follow from --memoryMB among these arguments. Fails if that is too small; the
# node refuses other bad values.
with_wanted_memory() {
  local wanted_memory total heap direct cache runtime
  find_wanted_memory "$@"
  [[ $wanted_memory =~ ^(0|[1-9][0-9]{0,7})(%?)$ ]] || return 0
  total=${BASH_REMATCH[1]}
  if [[ -n ${BASH_REMATCH[2]} ]]; then
    # the same percentage has to serve on any machine
    total=$((memory * total / 100))
    ((total < min_memory)) && total=$min_memory
  fi
  ((total >= min_memory)) || return 1
  divide_memory "$total"
  # the accounts keep direct memory within its part; the JVM's limit ends the node, so it leaves room for a peak
  flags+=("-Xmx${heap}m" "-XX:MaxDirectMemorySize=$((2 * direct))m")
  flags+=("-Dtapdb.memory.wanted=$wanted_memory" "-Dtapdb.memory.totalMB=$total" "-Dtapdb.memory.cacheMB=$cache")
  # By itself, glibc soon takes even blocks of 32 MiB from its heap, whose holes it never returns to the system.
  # Fixing one threshold fixes the other too.
  export MALLOC_MMAP_THRESHOLD_=${MALLOC_MMAP_THRESHOLD_:-2097152} MALLOC_TRIM_THRESHOLD_=${MALLOC_TRIM_THRESHOLD_:-16777216}
}

# Shortens the pauses of the serial collector, which may have to copy the whole young generation, by default a third of
# the heap. A smaller heap keeps its third: the largest values may find no other room there.
with_small_young_generation() {
  local heap
  take_heap "${flags[*]} ${TAPDB_JAVA_OPTS:-}"
  [[ ${flags[*]} == *+UseSerialGC* && ${TAPDB_JAVA_OPTS:-} != *-XX:New* ]] && ((heap >= 512)) &&
    flags+=(-XX:MaxNewSize=64m)
  return 0
}

# Lets the serial collector return to the system what a full collection has freed: see HeapTrim. That of Java 21 would
# collect again whenever the heap has to grow. The JVM refuses ratios that contradict each other, so the user's stand alone.
with_shrinking_heap() {
  local all="${flags[*]} ${TAPDB_JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}"
  ((java_version >= 25)) && [[ $all == *+UseSerialGC* && ! $all =~ HeapFreeRatio|-Xm(in|ax)f ]] &&
    flags+=(-XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=10 -XX:-ShrinkHeapInSteps)
  return 0
}
