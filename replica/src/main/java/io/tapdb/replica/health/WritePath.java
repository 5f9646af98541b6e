// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import io.tapdb.document.bson.DocWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state of everything on one node that can stop the writes of users.
 *
 * @param blockReason the reason of {@code setUserWriteBlockMode}; empty without a block
 * @param fsyncLocks how often writes are locked by {@code fsync}
 * @param store the state of the store and its disk
 * @param heapNearlyFull whether the circuit breaker refuses new requests
 */
public record WritePath(String blockReason, int fsyncLocks, Store store, boolean heapNearlyFull) {
  /** No sound disk takes that long for one sync or flush. */
  private static final long STALLED_MILLIS = 5000;

  /**
   * The state of a store.
   *
   * @param shortOfRoom whether it is so full that only removals are accepted
   * @param stalledMillis for how long writes have waited for the disk while none got there
   */
  public record Store(boolean shortOfRoom, boolean diskFull, long stalledMillis) {
    /** The state of a store that is closed at the moment. */
    public static Store closed(boolean diskFull) {
      return new Store(false, diskFull, 0);
    }
  }

  /** Whether writes are stopped in that way. A state that follows from another does not count. */
  public boolean has(WriteStop stop) {
    return switch (stop) {
      case BLOCKED -> !blockReason.isEmpty();
      case FSYNC_LOCKED -> fsyncLocks > 0;
      case SHORT_OF_ROOM -> store.shortOfRoom();
      case DISK_FULL -> store.diskFull() && !store.shortOfRoom();
      case DISK_STALLED ->
          store.stalledMillis() >= STALLED_MILLIS
              && fsyncLocks == 0
              && !store.diskFull()
              && !store.shortOfRoom();
      case HEAP_NEARLY_FULL -> heapNearlyFull;
    };
  }

  /** Writes the section of {@code serverStatus}, with 1 for each state that holds. */
  public void write(DocWriter into) {
    for (WriteStop each : WriteStop.values()) {
      into.put(each.problem(), has(each) ? 1 : 0);
    }
  }

  /** One finding for each way in which writes are stopped. */
  public List<Finding> findings() {
    return Stream.of(WriteStop.values()).filter(this::has).map(this::finding).toList();
  }

  private Finding finding(WriteStop stop) {
    DocWriter numbers = new DocWriter();
    String text =
        switch (stop) {
          case BLOCKED -> {
            numbers.put("reason", blockReason);
            yield "the writes of users are refused, because setUserWriteBlockMode blocks them"
                + " (reason: "
                + blockReason
                + "); only users who may bypass the block, such as root, can write";
          }
          case FSYNC_LOCKED -> {
            numbers.put("lockCount", (long) fsyncLocks);
            yield "writes wait because they are locked by fsync: run fsyncUnlock";
          }
          case SHORT_OF_ROOM ->
              "all writes except deletions are refused, because the store is full";
          case DISK_FULL -> "writes are refused because the disk is full: free space or enlarge it";
          case DISK_STALLED -> {
            long seconds = store.stalledMillis() / 1000;
            numbers.put("seconds", seconds);
            yield "writes wait because none has reached the disk for " + seconds + " s";
          }
          case HEAP_NEARLY_FULL -> "new requests are refused because the heap is nearly full";
        };
    return new Finding(stop.problem(), text, numbers.build());
  }
}
