# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# To be sourced: chooses the JVM flags of a node or a tool for this machine. Expects java_version, and the directory
# of this file in jvm_directory. Sets flags, memory and processors.

# Where Linux describes the machine; tests use their own directories instead.
proc=/proc
control_groups=/sys/fs/cgroup
huge_pages=/sys/kernel/mm/transparent_hugepage/enabled

# More MiB than any limit; version 1 of control groups has a larger number in place of none.
unlimited=$((1 << 40))

# Calls a function with the directory of each control group of this process, up to the root: for a container or a
# service, the limits may be set at any level. Version 1 has a tree for each controller.
each_group() {
  local kinds path
  [[ -r $proc/self/cgroup ]] || return 0
  while IFS=: read -r _ kinds path; do
    path=${path%/}
    while :; do
      "$1" "$control_groups${kinds:+/$kinds}$path"
      [[ $path == */* ]] || break
      path=${path%/*}
    done
  done <"$proc/self/cgroup"
}

lower_memory() {
  local name limit
  for name in memory.max memory.high memory.limit_in_bytes; do
    [[ -r $1/$name ]] || continue
    read -r limit <"$1/$name" || continue
    [[ $limit != max ]] && ((limit / 1048576 < memory)) && memory=$((limit / 1048576))
  done
  return 0
}

# Lowers free to the MiB that a control group has left. Cached files do not count, since the kernel drops them first.
lower_free() {
  local memory=$unlimited used name value prefix=''
  lower_memory "$1"
  ((memory < unlimited)) || return 0
  if [[ -r $1/memory.current ]]; then
    read -r used <"$1/memory.current"
  elif [[ -r $1/memory.usage_in_bytes ]]; then
    read -r used <"$1/memory.usage_in_bytes"
    prefix=total_
  fi
  used=${used:-0}
  if [[ -r $1/memory.stat ]]; then
    while read -r name value; do
      [[ $name == "${prefix}active_file" || $name == "${prefix}inactive_file" ]] && used=$((used - value))
    done <"$1/memory.stat"
  fi
  ((memory - used / 1048576 < free)) && free=$((memory - used / 1048576))
  return 0
}

lower_processors() {
  local quota=max period=1
  if [[ -r $1/cpu.max ]]; then
    read -r quota period <"$1/cpu.max"
  elif [[ -r $1/cpu.cfs_quota_us && -r $1/cpu.cfs_period_us ]]; then
    read -r quota <"$1/cpu.cfs_quota_us"
    read -r period <"$1/cpu.cfs_period_us"
  fi
  [[ $quota == max ]] || ((quota <= 0)) && return
  # rounded up, like the JVM does
  quota=$(((quota + period - 1) / period))
  ((quota < processors)) && processors=$quota
  return 0
}

# Sets memory to the MiB that this process may use.
measure_memory() {
  local name value
  memory=4096
  if [[ -r $proc/meminfo ]]; then
    while read -r name value _; do
      [[ $name == MemTotal: ]] && memory=$((value / 1024)) && break
    done <"$proc/meminfo"
  elif value=$(sysctl -n hw.memsize 2>/dev/null); then
    memory=$((value / 1048576))
  fi
  each_group lower_memory
}

# Sets processors to the number that this process may use.
count_processors() {
  # nproc would answer with these variables, which are meant for other programs
  processors=$(unset OMP_NUM_THREADS OMP_THREAD_LIMIT && nproc 2>/dev/null || sysctl -n hw.ncpu 2>/dev/null || echo 4)
  each_group lower_processors
  # the user may tell the JVM another number
  [[ ${TAPDB_JAVA_OPTS:-} =~ .*-XX:ActiveProcessorCount=([1-9][0-9]*) ]] && processors=${BASH_REMATCH[1]}
  return 0
}

# Sets flags for any process.
common_flags() {
  flags=(-Xshare:auto -Xlog:disable -XX:-UsePerfData -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8)
  flags+=(--sun-misc-unsafe-memory-access=allow)
  # with compact headers, these versions miscompile some byte array copies (JDK-8380060); some builds enable them
  ((java_version > 26)) || flags+=(-XX:-UseCompactObjectHeaders)
  return 0
}

# Whether the user's flags choose a garbage collector. The JVM refuses to start with two.
has_collector() {
  [[ "${TAPDB_JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}" =~ -XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC ]]
}

# Limits the heap to so many MiB, unless the user's flags name an initial size, which may be larger.
with_heap() {
  [[ ${TAPDB_JAVA_OPTS:-} == *-Xms* ]] || flags+=("-Xmx$1m")
}

# Whether transparent huge pages are available: they make a growing heap much cheaper.
has_huge_pages() {
  [[ -r $huge_pages && $(<"$huge_pages") != *'[never]'* ]]
}

# Some runtimes, such as Debian's, have that module without the program javac.
has_compiler_module() {
  [[ -x $java_home/bin/javac ]] || [[ -r $java_home/release && $(<"$java_home/release") == *jdk.compiler* ]]
}

# Sets flags for a process with the stores of a node, but for its collector and its sizes.
store_flags() {
  local line
  common_flags
  while read -r line; do
    # a runtime that lacks the module would warn
    [[ $line == *=jdk.compiler/* && -n ${java_home:-} ]] && ! has_compiler_module && continue
    [[ $line == --* ]] && flags+=("$line")
  done <"$jvm_directory/modules.flags"
  # Netty would record the stack trace of every hundredth buffer to find leaks
  flags+=(-XX:+ExitOnOutOfMemoryError -Dio.netty.leakDetection.level=disabled)
  # loading the node's classes would otherwise begin two full collections
  flags+=(-XX:MetaspaceSize=96m)
  has_huge_pages && flags+=(-XX:+UseTransparentHugePages)
  # These use the processor's instructions only compiled, and are called once for a whole record of TLS or segment of an
  # encrypted backup. So a process would encrypt its first hundred megabytes in software.
  flags+=(-XX:CompileCommand=quiet)
  local method
  for method in GaloisCounterMode::implGCMCrypt CounterMode::crypt GHASH::update; do
    flags+=("-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.$method,0.0001")
  done
  count_processors
  # Threads share the lock of an arena of glibc's, and RocksDB allocates each block that it reads. But freed memory is
  # reused only within its arena, so each may grow to the size of the block cache.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-$((processors < 8 ? 1 : processors < 16 ? 2 : 4))}
  return 0
}

# Sets flags for a node; with_memory adds its sizes.
node_flags() {
  store_flags
  # requests in flight wait in the survivor spaces, so that only what stays is promoted
  has_collector || flags+=(-XX:+UseParallelGC -XX:MaxTenuringThreshold=3 -XX:InitialTenuringThreshold=3 -XX:MinHeapDeltaBytes=32m)
  # compiling the node's code would otherwise begin a full collection
  flags+=(-XX:SweeperThreshold=40)
  # these versions would double the young generation at each collection of the start, also in a node that stays idle
  has_collector || ((java_version > 25)) || flags+=(-XX:YoungGenerationSizeSupplement=0)
  return 0
}

# Lets Lucene compare vectors with the processor's vector instructions, in a node that starts with these arguments.
# The JVM then prints a warning that cannot be turned off, so only a process that can gain gets the module.
with_vector_instructions() {
  [[ " $* " =~ \ (--help|-h|--version|-V)\  || ${TAPDB_JAVA_OPTS:-} =~ TieredStopAtLevel=[0-3] ]] && return
  # a runtime without the module would refuse to start
  [[ -r $java_home/release && $(<"$java_home/release") == *jdk.incubator.vector* ]] &&
    flags+=(--add-modules=jdk.incubator.vector)
  return 0
}

# Sets flags for backup and restore. Most runs end before the optimising compiler has paid for itself, so it gets only
# what is very hot, and the ciphers of TLS, which are slow without it.
backup_tool_flags() {
  store_flags
  flags+=(-Xms64m)
  # the serial collector needs the least memory beside the heap
  has_collector || flags+=(-XX:+UseSerialGC -XX:MaxTenuringThreshold=0 -XX:MinHeapDeltaBytes=32m)
  flags+=(-XX:Tier4InvocationThreshold=250000 -XX:Tier4MinInvocationThreshold=30000 -XX:Tier4CompileThreshold=750000
    -XX:Tier4BackEdgeThreshold=2000000 '-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.02')
  # a connection for each transfer to S3 stays open
  flags+=(-Dhttp.maxConnections=16)
  # Netty would allocate and clear its smaller blocks again for every chunk of a file
  flags+=(-Dio.netty.allocator.maxOrder=11 -Dio.netty.allocator.numDirectArenas=1)
}

# Sets flags for migrate, whose batches die young.
migration_flags() {
  backup_tool_flags
  has_collector || flags+=(-XX:SurvivorRatio=3 -XX:MaxTenuringThreshold=15)
}

# Sets flags for a short-lived tool. It may share a container with a node, and the kernel ends all processes of a
# container that runs out of memory, so its heap is what is free there, less what a JVM needs beside it.
tool_flags() {
  local beside=224
  local free=$((768 + beside))
  each_group lower_free
  common_flags
  # the module flags of a node would disable the JVM's archived module graph
  flags+=(--illegal-native-access=allow)
  with_heap $((free - beside < 96 ? 96 : free - beside))
  has_collector || flags+=(-XX:+UseSerialGC)
  # libraries log nothing: the tools report failures themselves
  flags+=(-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=WARN)
  flags+=(-XX:TieredStopAtLevel=1 -Dpolyglot.engine.WarnInterpreterOnly=false)
  # the shell needs no directory in the home of its user, which a service may not have
  flags+=(-Dpolyglotimpl.AttachLibraryFailureAction=ignore)
}
