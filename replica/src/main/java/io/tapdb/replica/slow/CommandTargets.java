// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import java.util.Set;

/**
 * Knows the commands whose first field names a collection. That of others names a job, a user, a
 * log or anything else, and their namespace is {@code DATABASE.$cmd}.
 */
final class CommandTargets {
  private static final Set<String> OF_COLLECTIONS =
      Set.of(
          """
          ackReader aggregate analyzeSearchText cloneCollectionAsCapped collMod collStats collstats
          compact convertToCapped count countExpired create createIndexes createReader
          createSearchIndexes delete deleteIndexes distinct drop dropIndexes dropReader
          dropSearchIndex find findAndModify findandmodify getMore insert killCursors listIndexes
          listSearchIndexes mapReduce mapreduce planCacheClear
          planCacheClearFilters planCacheListFilters planCacheSetFilter reIndex replicationReport
          setIndexCommitQuorum skipReplicationTask startReplication stopReplication update
          updateSearchIndex validate
          """
              .strip()
              .split("\\s+", -1));

  private static final Set<String> OF_NAMESPACES =
      Set.of("cloneCollection", "dataSize", "datasize", "renameCollection");

  private CommandTargets() {}

  /** The namespace of a command that is sent to a database, with that text as its target. */
  static String namespace(String database, String command, String target) {
    if (OF_NAMESPACES.contains(command)) {
      return target;
    }
    return database + "." + (OF_COLLECTIONS.contains(command) ? target : "$cmd");
  }
}
