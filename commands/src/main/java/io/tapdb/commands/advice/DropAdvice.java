// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.advice.SpareIndexes;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Names the indexes that can go. It judges an index only if all members have counted its uses for
 * long enough.
 */
final class DropAdvice {
  private static final int MAX_DROPS = 1000;
  private static final int MAX_DROP_BYTES = 4 << 20;

  private final Duration watchTime;
  private final long nowMillis;
  private final List<String> warnings;
  private final Set<Long> used = new HashSet<>();
  private final Set<Long> hinted = new HashSet<>();
  private long countedSince;
  private boolean knowsAllUses = true;

  /**
   * Creates the advice.
   *
   * @param warnings gets what keeps it from judging
   */
  DropAdvice(Duration watchTime, long nowMillis, List<String> warnings) {
    this.watchTime = watchTime;
    this.nowMillis = nowMillis;
    this.warnings = warnings;
  }

  void add(String host, MemberCosts costs) {
    used.addAll(costs.used());
    hinted.addAll(costs.hinted());
    countedSince = Math.max(countedSince, costs.sinceMillis());
    if (isRecent(costs.sinceMillis())) {
      lacksUses(
          host
              + " has counted only since it started or reopened its data at "
              + Instant.ofEpochSecond(costs.sinceMillis() / 1000));
    }
    if (!costs.hasAllUses()) {
      lacksUses(host + " uses more indexes than it can count");
    }
  }

  /** Notes why some uses are unknown. */
  void lacksUses(String cause) {
    knowsAllUses = false;
    warnings.add(cause + ", so no index is listed as one that can go");
  }

  /** Notes an index that a costly search would use by now. */
  void serves(CollectionEntry collection, IndexEntry index) {
    used.add(MemberCosts.id(collection, index));
  }

  private boolean isRecent(long millis) {
    return Math.max(0, nowMillis - millis) < watchTime.toMillis();
  }

  /** Writes the array {@code drop}. */
  void write(List<CollectionEntry> collections, Operation operation, DocWriter reply) {
    int end = reply.openArray("drop").size() + MAX_DROP_BYTES;
    int listed = 0;
    int leftOut = 0;
    int young = 0;
    for (CollectionEntry collection : knowsAllUses ? collections : List.<CollectionEntry>of()) {
      operation.checkForInterrupt();
      // an index may be as young as the last change of its collection's definition
      long defined = (collection.version() >>> Integer.SIZE) * 1000;
      for (SpareIndexes.Spare spare :
          SpareIndexes.of(
              collection,
              index -> used.contains(MemberCosts.id(collection, index)),
              index -> hinted.contains(MemberCosts.id(collection, index)))) {
        if (isRecent(defined)) {
          young++;
        } else if (listed++ < MAX_DROPS && reply.size() < end) {
          write(collection, spare, Math.max(countedSince, defined), reply.addOpen());
          reply.close();
        } else {
          leftOut++;
        }
      }
    }
    reply.close();
    if (young > 0) {
      warnings.add(
          "it is too early to judge "
              + young
              + " of the indexes, since their collections have changed within"
              + " indexAdviceWatchSeconds");
    }
    if (leftOut > 0) {
      warnings.add(leftOut + " more indexes can be dropped; ask for one database or collection");
    }
  }

  private static void write(
      CollectionEntry collection, SpareIndexes.Spare spare, long since, DocWriter row) {
    IndexEntry index = spare.index();
    row.put("ns", collection.namespace().toString())
        .put("name", index.name())
        .put("key", index.keyPattern());
    if (spare.coveredBy() == null) {
      row.put("reason", "unused").putDate("since", since);
    } else {
      row.put("reason", "covered").put("coveredBy", spare.coveredBy().name());
    }
    row.put("command", ShellText.dropIndex(collection.namespace(), index.name()));
  }
}
