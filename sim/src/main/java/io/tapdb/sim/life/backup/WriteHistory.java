// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.backup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The states of a collection in time, as far as its only writer knows them from its requests and
 * their replies. Writes are numbered by version, and none replaces a document of a later version,
 * so one with an unknown outcome is harmless once a later one is acknowledged.
 */
final class WriteHistory {
  private static final long NEVER = Long.MAX_VALUE;

  /** Timestamps are unsigned. */
  private static final long LAST_TIMESTAMP = -1;

  private final List<Write> writes = new ArrayList<>();
  private long acknowledgedTimestamp;

  /** The content of a document. */
  record Row(int version, String text) {}

  /** A request, with the bounds of the dates and timestamps at which it may have taken effect. */
  private static final class Write {
    final Map<Integer, String> texts;
    final long sentMillis;
    long acknowledgedMillis = NEVER;
    long minTimestamp;
    long maxTimestamp = LAST_TIMESTAMP;
    String primary = "";

    Write(Map<Integer, String> texts, long sentMillis, long minTimestamp) {
      this.texts = new TreeMap<>(texts);
      this.sentMillis = sentMillis;
      this.minTimestamp = minTimestamp;
    }
  }

  /** Records a request that sets the texts of documents, and returns its version. */
  int sent(Map<Integer, String> texts, long millis) {
    writes.add(new Write(texts, millis, acknowledgedTimestamp + 1));
    return writes.size() - 1;
  }

  /** Records that a majority has the last write. */
  void acknowledged(String primary, long operationTime, long millis) {
    Write write = writes.getLast();
    write.primary = primary;
    write.maxTimestamp = operationTime;
    write.acknowledgedMillis = millis;
    acknowledgedTimestamp = operationTime;
  }

  /**
   * Records that the last write, which is acknowledged, has replaced that version of its only
   * document. So its timestamp is exact, and the versions in between were lost or rolled back.
   */
  void replaced(int id, int version) {
    if (version == writes.size() - 1) {
      // a repeated request has found its own result
      return;
    }
    writes.getLast().minTimestamp = acknowledgedTimestamp;
    writes.subList(version + 1, writes.size() - 1).stream()
        .filter(write -> write.maxTimestamp == LAST_TIMESTAMP)
        .forEach(write -> write.texts.remove(id));
  }

  /** The timestamp of the newest write that a majority has acknowledged. */
  long acknowledgedTimestamp() {
    return acknowledgedTimestamp;
  }

  /** The dates just before and after each write, at which a wrong cut would show. */
  List<Long> boundaries() {
    return writes.stream()
        .flatMap(write -> Stream.of(write.sentMillis - 1, write.acknowledgedMillis))
        .filter(millis -> millis != NEVER)
        .toList();
  }

  /** Whether the first acknowledged write after an entry may have been a new primary's. */
  boolean mayFailOverAfter(long timestamp) {
    String previous = "";
    for (Write write : writes) {
      if (Long.compareUnsigned(write.maxTimestamp, timestamp) > 0
          && write.maxTimestamp != LAST_TIMESTAMP) {
        return !write.primary.equals(previous);
      }
      previous = write.primary;
    }
    return false;
  }

  /** Why the rows are not the state as of an oplog entry, if they are not. */
  Optional<String> differenceAtTimestamp(Map<Integer, Row> rows, long timestamp) {
    return difference(
        rows,
        write -> Long.compareUnsigned(write.maxTimestamp, timestamp) <= 0,
        write -> Long.compareUnsigned(write.minTimestamp, timestamp) <= 0);
  }

  /** Why the rows are not a state between two dates, both inclusive, if they are not. */
  Optional<String> differenceBetween(Map<Integer, Row> rows, long fromMillis, long toMillis) {
    return difference(
        rows,
        write -> write.acknowledgedMillis <= fromMillis,
        write -> write.sentMillis <= toMillis);
  }

  private Optional<String> difference(
      Map<Integer, Row> rows, Predicate<Write> isRequired, Predicate<Write> isAllowed) {
    for (Map.Entry<Integer, Row> each : rows.entrySet()) {
      int version = each.getValue().version();
      if (version >= writes.size()
          || !each.getValue().text().equals(writes.get(version).texts.get(each.getKey()))) {
        return Optional.of(
            "document "
                + each.getKey()
                + " has a version "
                + version
                + " that was never committed");
      }
      if (!isAllowed.test(writes.get(version))) {
        return Optional.of("document " + each.getKey() + " has the later " + describe(version));
      }
    }
    for (int version = 0; version < writes.size(); version++) {
      Write write = writes.get(version);
      for (int id : write.texts.keySet()) {
        Row row = rows.get(id);
        if (isRequired.test(write) && (row == null || row.version() < version)) {
          return Optional.of("document " + id + " lacks " + describe(version));
        }
      }
    }
    return Optional.empty();
  }

  private String describe(int version) {
    return "version "
        + version
        + ", sent at "
        + Instant.ofEpochMilli(writes.get(version).sentMillis);
  }
}
