# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # its caller sets variables
#
# Sourced by run.sh: records at the end of a build what nodes and tools load and compile, and lets them start from that.

# Adds the class data sharing (CDS) archive for this Java version, if there is one.
with_archive() {
  local archive=$current/$1-$java_version.jsa
  [[ -f $archive ]] && flags+=("-XX:SharedArchiveFile=$archive")
  return 0
}

# A trained node compiles what the training compiled as soon as it is loaded, and without the counters that the
# optimising compiler needs, which slow it down. Only hot methods get them later. Without this flag, what the training ran
# but did not compile would be interpreted a hundred times longer than usual.
readonly trained_flags=(-XX:+UnlockDiagnosticVMOptions -XX:Tier0ProfileDelayFactor=1)

# Adds the ahead-of-time (AOT) cache of a node. Fails if there is none, or if the user's flags do more than set sizes,
# properties and logs: the JVM would ignore the cache with many others, and refuse to start with some.
with_training() {
  local cache=$current/node-$java_version.aot flag given
  [[ -f $cache ]] || return 1
  read -ra given -d '' <<<"${TAPDB_JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}" || true
  for flag in ${given[@]+"${given[@]}"}; do
    [[ $flag =~ ^-(D|Xm[nsx]|Xss|Xlog) ]] || return 1
  done
  flags+=("-XX:AOTCache=$cache" "${trained_flags[@]}")
}

# Typical shell commands, so that their classes are in the archive.
# shellcheck disable=SC2016 # operators of the database
readonly rehearsal='
if (!db.hello().setName) rs.initiate({_id: "rehearsal", members: [{_id: 0, host: self}]});
for (let tries = 600; tries > 0 && !db.hello().isWritablePrimary; tries--) sleep(100);
db.c.drop();
db.c.insertMany([{_id: 1, n: NumberLong(1)}, {_id: ObjectId(), d: ISODate()}]);
db.c.updateOne({_id: 1}, {$set: {n: 2}});
db.c.find({_id: 1}).sort({n: 1}).toArray();
db.c.aggregate([{$group: {_id: null, n: {$sum: 1}}}]).toArray();
print(db.c.countDocuments());
db.c.find()'

# Starts a node with a name for its files and further flags of the JVM. Sets node, and port when it accepts connections.
# It is a member of a set, which loads a fifth more classes than a standalone node.
start_rehearsal() {
  local directory=$1 name=$2 line tries=600
  shift 2
  class_path "$directory"
  node_flags
  with_natives "$directory"
  TAPDB_MEMBERS='' "$java_home/bin/java" "${flags[@]}" "$@" \
    -cp "$class_path" io.tapdb.server.Main --dbpath "$directory/recording/$name-data" --port 0 --oplogSize 64 --replSet rehearsal \
    </dev/null >"$directory/$name.log" 2>&1 9>&- &
  node=$!
  port=
  until [[ -n $port ]] || ((tries-- == 0)) || ! kill -0 "$node" 2>/dev/null; do
    sleep 0.1
    line=$(grep 'Waiting for connections' "$directory/$name.log" || true)
    [[ $line =~ \"port\":\ *([0-9]+) ]] && port=${BASH_REMATCH[1]}
  done
  [[ -n $port ]]
}

# Runs the shell whose classes are archived against that node. A busy machine may need a minute.
rehearse_shell() {
  local directory=$1 uri="tapdb://127.0.0.1:$port/test?serverSelectionTimeoutMS=60000"
  class_path "$directory"
  tool_flags
  "$java_home/bin/java" "${flags[@]}" "-XX:ArchiveClassesAtExit=$directory/recording/tools" -cp "$class_path" \
    io.tapdb.shell.Main shell "$uri" --quiet --json --eval "const self = '127.0.0.1:$port'; $rehearsal" \
    </dev/null >"$directory/tools.log" 2>&1 9>&- &
  tool=$!
  wait "$tool"
}

# The same for a backup of that node.
rehearse_backup() {
  local directory=$1
  class_path "$directory"
  backup_tool_flags
  with_natives "$directory"
  "$java_home/bin/java" "${flags[@]}" "-XX:ArchiveClassesAtExit=$directory/recording/backup" -cp "$class_path" \
    io.tapdb.tools.Main backup "tapdb://127.0.0.1:$port" --dir "$directory/recording/copy" \
    </dev/null >>"$directory/tools.log" 2>&1 9>&- &
  tool=$!
  wait "$tool"
}

# The same for MongoDB's driver.
rehearse_migration() {
  local directory=$1
  class_path "$directory"
  migration_flags
  "$java_home/bin/java" "${flags[@]}" "-XX:ArchiveClassesAtExit=$directory/recording/migrate" -cp "$class_path" \
    io.tapdb.tools.Main migrate check --from "mongodb://127.0.0.1:$port" --json \
    </dev/null >>"$directory/tools.log" 2>&1 9>&- &
  tool=$!
  wait "$tool"
}

# Lets a second node work in both roles of that set, and makes the AOT cache from it. The level of compiling that a
# method reaches here decides its first one later: 1 would be its last too, and 4 would busy the compilers at each start.
train_node() {
  local directory=$1 first=$port node='' port='' status=0
  start_rehearsal "$directory" training "${trained_flags[@]}" -XX:TieredStopAtLevel=3 -XX:Tier3LoadFeedback=1000 \
    "-XX:AOTCacheOutput=$directory/recording/training" && tool_flags &&
    "$java_home/bin/java" "${flags[@]}" -cp "$class_path" io.tapdb.tools.training.Training "127.0.0.1:$first" "127.0.0.1:$port" \
      </dev/null >>"$directory/tools.log" 2>&1 9>&- || status=1
  kill "$node" 2>/dev/null || true
  wait "$node" || true
  ((status == 0)) && mv "$directory/recording/training" "$directory/node-$java_version.aot" 2>/dev/null
}

# Creates archives of the classes that a node and the tools load in a directory with jars. They only speed up starts;
# without them, this fails.
archive_classes() {
  local directory=$1 node='' tool='' port='' name status=0
  rm -rf "$directory/recording"
  mkdir "$directory/recording"
  if start_rehearsal "$directory" node -XX:TieredStopAtLevel=1 "-XX:ArchiveClassesAtExit=$directory/recording/node"; then
    rehearse_shell "$directory" || rehearse_shell "$directory" || rm -f "$directory/recording/tools"
    rehearse_backup "$directory" || rm -f "$directory/recording/backup"
    rehearse_migration "$directory" || rm -f "$directory/recording/migrate"
    ((java_version < 25)) || train_node "$directory" || status=1
  fi
  kill "$node" 2>/dev/null || true
  wait "$node" || true
  for name in node tools backup migrate; do
    mv "$directory/recording/$name" "$directory/$name-$java_version.jsa" 2>/dev/null || status=1
  done
  rm -rf "$directory/recording"
  return $status
}

# Whether that has succeeded for the shell and, where there is one, the training.
has_archives() {
  [[ -f $1/tools-$java_version.jsa ]] && [[ $java_version -lt 25 || -f $1/node-$java_version.aot ]]
}
