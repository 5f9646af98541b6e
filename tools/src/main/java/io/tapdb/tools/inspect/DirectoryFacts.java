// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.VoteRecord;
import io.tapdb.engine.StoredData;
import io.tapdb.oplog.LogReport;
import io.tapdb.replica.data.ScrubRecord;
import io.tapdb.replica.data.SyncMarker;
import io.tapdb.server.config.StoredFormat;
import java.util.List;
import java.util.Map;

/**
 * Everything that was read from a data directory.
 *
 * @param directory path as the user gave it
 * @param format content of {@code FORMAT}, or null if the file is missing or damaged
 * @param stored content of the stable store, or null if it cannot be read or the memory engine was
 *     used
 * @param diskUse size in bytes of each existing part of the directory
 * @param scrubs what the node has noted of its searches for damage
 * @param storesRead whether all table files of the stores were verified
 * @param problems damage outside of the oplog's segments
 */
record DirectoryFacts(
    String directory,
    StoredFormat format,
    MemberFacts member,
    StoredData stored,
    LogReport log,
    Map<String, Long> diskUse,
    ScrubRecord.Passes scrubs,
    boolean storesRead,
    List<Problem> problems) {

  /**
   * What the member has stored about its set.
   *
   * @param config configuration of the set, or null if the node is in none
   * @param place its index in the members of the configuration, or -1 if unknown
   * @param sync progress of an unfinished initial sync, or null
   * @param rollbacks number of rollbacks so far
   */
  record MemberFacts(Doc config, int place, VoteRecord vote, SyncMarker sync, int rollbacks) {}

  /** Something that is damaged or missing, and where. */
  record Problem(String file, String what) {}

  boolean isDamaged() {
    return !problems.isEmpty() || !log.damage().isEmpty();
  }
}
