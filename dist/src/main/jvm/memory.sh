# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# To be sourced, after flags.sh: divides --memoryMB among the parts of a node. The JVM needs the sizes of heap and
# direct memory before it starts, so the launcher looks for the option; the node checks that it found the right value.

readonly min_memory=768

# In a larger heap, references take twice the space.
readonly max_heap=31744

# Without --memoryMB, a node takes a quarter of the machine, but so much if the machine has it.
readonly min_default_memory=1200

# Sets wanted_memory to the value of --memoryMB among these arguments or else in the configuration file that they
# name, or to nothing. Sets memory_engine to whether either names that engine.
find_wanted_memory() {
  local argument before='' config='' line LC_ALL=C
  local key=$'^([^#]*[[:space:]{,."\'])?memoryMB["\']?[[:space:]]*[:=][[:space:]]*["\']?([0-9]+%?)'
  local engine=$'^([^#]*[[:space:]{,."\'])?(storageE|e)ngine["\']?[[:space:]]*[:=][[:space:]]*["\']?(inM|m)emory'
  local in_file=''
  wanted_memory='' memory_engine=false
  [[ " $* " =~ ' --storageEngine'[\ =](inM|m)emory' ' ]] && memory_engine=true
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
  [[ -f $config && -r $config ]] || return 0
  while IFS= read -r line || [[ -n $line ]]; do
    line=${line#$'\xef\xbb\xbf'}
    [[ $line =~ $key ]] && in_file=${BASH_REMATCH[2]}
    [[ $line =~ $engine ]] && memory_engine=true
  done <"$config"
  wanted_memory=${wanted_memory:-$in_file}
}

# Sets size to the MiB, rounded up, of the last of the user's flags that begins so. Fails if there is none.
users_size() {
  local last=".*$1([0-9]+)([kKmMgGtT]?)"
  [[ ${TAPDB_JAVA_OPTS:-} =~ $last ]] || return 1
  size=$((10#${BASH_REMATCH[1]}))
  case ${BASH_REMATCH[2]} in
    '') size=$(((size + 1048575) >> 20)) ;;
    [kK]) size=$(((size + 1023) >> 10)) ;;
    [gG]) size=$((size << 10)) ;;
    [tT]) size=$((size << 20)) ;;
  esac
}

# Divides so many MiB into heap, direct, cache and runtime.
divide_memory() {
  # classes, compiled code, stacks and RocksDB's own buffers; the collector's tables and malloc's waste grow with the rest
  runtime=$((224 + $1 / 32))
  local replication=128 connections size
  local rest=$(($1 - runtime - replication))
  # the base size: usual requests and the memtables need little
  heap=$((512 + ($1 > 2048 ? $1 - 2048 : 0) / 8))
  # the memory engine has its keys on the heap
  ${memory_engine:-false} && heap=$((512 + rest / 3))
  ((heap > rest * 7 / 10)) && heap=$((rest * 7 / 10))
  ((heap > max_heap)) && heap=$max_heap
  # the JVM refuses an initial size above the limit
  users_size -Xms && ((heap < size)) && heap=$size
  users_size -Xmx && heap=$size
  # the limit of the account of connections: see MemoryShares
  connections=$(((heap * 3 + 15) / 16))
  ((connections < 80)) && connections=80
  direct=$((connections + replication))
  cache=$(($1 - runtime - heap - direct))
  # a part of the base size, but in direct memory; see StoreSettings
  memtables=$((5 * (heap < 1024 ? heap / 16 : 64)))
  ${memory_engine:-false} && memtables=0
  # a cache that took all direct memory would leave none to read a file or a socket
  local others=$((direct + memtables))
  users_size -XX:MaxDirectMemorySize= && ((size > 0 && cache > size - others)) && cache=$((size - others))
  # only sizes of the user's can leave so little
  ((cache < 32)) && cache=32
  return 0
}

# Adds to the flags of a node its sizes, which follow from --memoryMB among these arguments or else from the machine.
# Fails if that number is too small; the node refuses other bad values.
with_memory() {
  local wanted_memory memory_engine total heap direct cache runtime memtables borrowable=0 set_aside=0
  measure_memory
  find_wanted_memory "$@"
  if [[ $wanted_memory =~ ^(0|[1-9][0-9]{0,7})(%?)$ ]]; then
    total=${BASH_REMATCH[1]}
    [[ -n ${BASH_REMATCH[2]} ]] || ((total >= min_memory)) || return 1
    [[ -z ${BASH_REMATCH[2]} ]] || total=$((memory * total / 100))
    # the same percentage has to serve on any machine
    ((total < min_memory)) && total=$min_memory
    flags+=("-Dtapdb.memory.wanted=$wanted_memory" "-Dtapdb.memory.totalMB=$total" "-Dtapdb.memory.machineMB=$memory")
    divide_memory "$total"
  else
    total=$((memory / 4 > min_default_memory ? memory / 4 : memory < min_default_memory ? memory : min_default_memory))
    divide_memory $((total < min_memory ? min_memory : total))
    ((total < min_memory)) && heap=$((memory / 2 < heap ? memory / 2 : heap))
  fi
  with_loans
  flags+=("-Xmx$((heap + borrowable))m" "-Dtapdb.memory.cacheMB=$cache")
  # The accounts keep network buffers within their part; Netty's limit ends the node, so it leaves room for a peak.
  # The JVM's limit also covers the cache, to which --cacheSizeMB may give any size.
  flags+=("-Dio.netty.maxDirectMemory=$((2 * direct << 20))" "-XX:MaxDirectMemorySize=$((2 * direct + cache + memory))m")
  with_generations
  # By itself, glibc soon takes even blocks of 32 MiB from its heap, whose holes it never returns to the system.
  # Fixing one threshold fixes the other too.
  export MALLOC_MMAP_THRESHOLD_=${MALLOC_MMAP_THRESHOLD_:-2097152} MALLOC_TRIM_THRESHOLD_=${MALLOC_TRIM_THRESHOLD_:-16777216}
}

# Lets the heap borrow from the cache, unless the user's flags size it or choose a collector; see LoanPolicy. Sets
# borrowable to how far it may grow beyond its base size, and set_aside to what it leaves to the memtables.
with_loans() {
  local switches='-XX:(M(in|ax)HeapFreeRatio|-UseAdaptiveSizePolicy|[+]DisableExplicitGC)'
  local sizes="-Xm[nsx]|-XX:(New|MaxNewSize|[A-Za-z]*HeapSize)|$switches"
  has_collector || $memory_engine || ((total < min_memory)) && return
  [[ "${TAPDB_JAVA_OPTS:-} ${_JAVA_OPTIONS:-}" =~ $sizes ]] && return
  # the launcher's sizes override those in these variables, but not their switches
  [[ "${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" =~ $switches ]] && return
  set_aside=$memtables
  borrowable=$(((total / 2 < max_heap ? total / 2 : max_heap) - heap))
  # the block cache lends nothing, and the record cache keeps an eighth
  ((borrowable > cache * 3 / 4 - memtables)) && borrowable=$((cache * 3 / 4 - memtables))
  ((borrowable < 0)) && borrowable=0
  # with these, a full collection shrinks the old generation
  flags+=("-Dtapdb.memory.borrowableMB=$borrowable" -XX:MaxHeapFreeRatio=40)
  ((${java_version:-0} > 25)) || flags+=(-XX:+UseAdaptiveSizePolicyWithSystemGC)
  # a free ratio also keeps the young generation below the old one's size divided by this
  flags+=(-XX:NewRatio=1)
}

# Adds the sizes of the heap's generations, unless the user's flags choose them or a collector.
with_generations() {
  local survivor=$((heap / 32))
  # Eden begins as small as the JVM allows, like one survivor space, since an idle node touches all of it.
  local young=$((heap / 3)) first_young=$((3 * survivor)) sizes='-XX:(New|MaxNewSize|MaxHeapSize)|-Xmn'
  if has_collector || [[ ${TAPDB_JAVA_OPTS:-} =~ $sizes || ${_JAVA_OPTIONS:-} == *-Xm* ]] || ((survivor == 0)); then
    flags+=("-Xms$((heap < 64 ? heap : 64))m")
    return
  fi
  flags+=("-XX:MaxNewSize=${young}m" -XX:InitialSurvivorRatio=3)
  # These versions would shrink the survivor spaces before each burst, and promote whatever survives twice.
  ((${java_version:-0} > 25)) || flags+=(-XX:-UsePSAdaptiveSurvivorSizePolicy)
  # The JVM's own figure leaves out the largest survivor space that it could choose. Only a tiny heap needs that margin.
  ((heap < 384)) || flags+=("-Dtapdb.memory.baseMB=$((heap - heap / 24))")
  # The old generation takes memory only as it fills, but begins at its base size. Otherwise each full collection would
  # return it to the system, and the following pauses would wait for new pages.
  flags+=("-Xms$((heap - set_aside - young + first_young))m" "-XX:NewSize=${first_young}m")
}
