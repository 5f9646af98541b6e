// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;

/** A message from a sync source to a follower. */
sealed interface SourceMessage {
  /**
   * Consecutive entries, as the exact bytes of the oplog; none if only the state of the source has
   * changed.
   *
   * @param previous the entry before the first one
   * @param onlyDurable whether the follower may report applied entries together with their fsync;
   *     in a trailing byte that versions before 0.6.0 neither send nor read
   * @param round the source's {@linkplain Progress#enterRound round}; it follows that byte since
   *     0.7.0
   */
  record Batch(
      SourceFacts facts, OpTime previous, List<RawEntry> entries, boolean onlyDurable, long round)
      implements SourceMessage {
    /** The last entry of the batch. */
    OpTime last() {
      return entries.isEmpty() ? previous : entries.getLast().opTime();
    }
  }

  /**
   * The source does not have the follower's last entry.
   *
   * @param first the source's oldest entry
   */
  record Mismatch(SourceFacts facts, OpTime first) implements SourceMessage {}

  /** The source cannot be used at present. */
  record Refusal(String reason) implements SourceMessage {}

  byte BATCH = 1;
  byte MISMATCH = 2;
  byte REFUSAL = 3;

  /** The overhead of one entry. */
  int ENTRY_HEADER_BYTES = WireWriter.OP_TIME_BYTES + Integer.BYTES;

  default byte[] encode() {
    return switch (this) {
      case Batch batch -> encode(batch);
      case Mismatch mismatch -> {
        WireWriter to = new WireWriter(1 + SourceFacts.BYTES + WireWriter.OP_TIME_BYTES);
        to.put(MISMATCH);
        mismatch.facts().write(to);
        yield to.put(mismatch.first()).message();
      }
      case Refusal refusal -> {
        byte[] reason = WireWriter.utf8(refusal.reason());
        yield new WireWriter(1 + Integer.BYTES + reason.length).put(REFUSAL).put(reason).message();
      }
    };
  }

  private static byte[] encode(Batch batch) {
    int size = 1 + SourceFacts.BYTES + WireWriter.OP_TIME_BYTES + Integer.BYTES + 1 + Long.BYTES;
    for (RawEntry entry : batch.entries()) {
      size = Math.addExact(size, ENTRY_HEADER_BYTES + entry.bytes().length);
    }
    WireWriter to = new WireWriter(size).put(BATCH);
    batch.facts().write(to);
    to.put(batch.previous()).put(batch.entries().size());
    for (RawEntry entry : batch.entries()) {
      to.put(entry.opTime()).put(entry.bytes());
    }
    return to.put((byte) (batch.onlyDurable() ? 1 : 0)).put(batch.round()).message();
  }

  static SourceMessage decode(byte[] message) throws WireReader.WireFault {
    WireReader from = new WireReader(message);
    byte kind = from.oneByte();
    return switch (kind) {
      case BATCH -> batch(SourceFacts.read(from), from);
      case MISMATCH -> new Mismatch(SourceFacts.read(from), from.opTime());
      case REFUSAL -> new Refusal(from.text());
      default -> throw new WireReader.WireFault("a source sends no messages of kind " + kind);
    };
  }

  /** Reads entries, and verifies that they are in order and of no later term. */
  private static Batch batch(SourceFacts facts, WireReader from) throws WireReader.WireFault {
    OpTime previous = from.opTime();
    int count = from.count(ENTRY_HEADER_BYTES);
    List<RawEntry> entries = new ArrayList<>(count);
    OpTime last = previous;
    for (int i = 0; i < count; i++) {
      RawEntry entry = new RawEntry(from.opTime(), from.bytes());
      boolean follows =
          entry.opTime().isAfter(last)
              && Long.compareUnsigned(entry.opTime().timestamp(), last.timestamp()) > 0;
      if (!follows || entry.opTime().term() > facts.term()) {
        throw new WireReader.WireFault(
            "entry " + entry.opTime() + " cannot follow " + last + " in term " + facts.term());
      }
      entries.add(entry);
      last = entry.opTime();
    }
    boolean onlyDurable = from.hasMore() && from.oneByte() != 0;
    return new Batch(facts, previous, entries, onlyDurable, from.hasMore() ? from.int64() : 0);
  }
}
