// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import io.tapdb.invariant.Invariant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The segments of an open log, oldest first, and those that have been dropped but not deleted yet.
 * Guarded by the log's lock, except for {@link #deleteDropped}.
 */
final class Segments {
  private static final Invariant KEEPS_UNFLUSHED =
      new Invariant("the oplog keeps the last flushed entry and all after it");

  private static final long FIRST_NUMBER = 1;

  private final LogDisk disk;
  private final List<Segment> oldestFirst;

  /** Dropped from the log, oldest first, but their files have not been deleted yet. */
  private final Queue<Segment> dropped = new ConcurrentLinkedQueue<>();

  private long firstNumber = FIRST_NUMBER;

  Segments(LogDisk disk, List<Segment> found) {
    this.disk = disk;
    this.oldestFirst = new ArrayList<>(found);
  }

  boolean isEmpty() {
    return oldestFirst.isEmpty();
  }

  Segment oldest() {
    return oldestFirst.getFirst();
  }

  Segment newest() {
    return oldestFirst.getLast();
  }

  List<Segment> all() {
    return List.copyOf(oldestFirst);
  }

  /** Whether no segment has ever been dropped. */
  boolean hasFullHistory() {
    return isEmpty() || oldest().header().number() == FIRST_NUMBER;
  }

  /** Makes {@link #hasFullHistory} false from the next segment on. The log must be empty. */
  void reset() {
    firstNumber = FIRST_NUMBER + 1;
  }

  long nextNumber() {
    return isEmpty() ? firstNumber : newest().header().number() + 1;
  }

  /**
   * Begins the next segment.
   *
   * @param file prepared under the next number
   * @param end position after the last entry
   * @param frame of its first entry
   */
  void begin(LogFile file, long end, RecordFormat.Frame frame) {
    SegmentHeader header =
        new SegmentHeader(
            nextNumber(),
            isEmpty() ? 0 : newest().limit(),
            isEmpty() ? 0 : end,
            frame.link(),
            frame.generation(),
            frame.forced(),
            frame.opTime());
    oldestFirst.add(
        new Segment(header, file, header.base() + SegmentHeader.BYTES, new SparseIndex()));
  }

  /** The first entry of the segments after that number, or {@link OpTime#NULL}. */
  OpTime firstAfter(long number) {
    return oldestFirst.stream()
        .map(Segment::header)
        .filter(header -> header.number() > number)
        .map(SegmentHeader::first)
        .findFirst()
        .orElse(OpTime.NULL);
  }

  long bytes() {
    return oldestFirst.stream().mapToLong(segment -> segment.file().size()).sum();
  }

  /** Deletes files of segments that are not among these. */
  void deleteUnused() throws IOException {
    List<String> used =
        oldestFirst.stream().map(s -> SegmentHeader.fileName(s.header().number())).toList();
    // the newest first: a gap before a file would look like damage
    for (String name : disk.list().stream().sorted().toList().reversed()) {
      if (name.endsWith(".log") && !used.contains(name)) {
        disk.delete(name);
      }
    }
  }

  /** The newest segment that begins before that timestamp, or null. */
  Segment before(long timestamp) {
    for (int at = oldestFirst.size() - 1; at >= 0; at--) {
      long first = oldestFirst.get(at).header().first().timestamp();
      if (Long.compareUnsigned(first, timestamp) < 0) {
        return oldestFirst.get(at);
      }
    }
    return null;
  }

  /** The segment that holds the first entry after that optime, or null in an empty log. */
  Segment holding(OpTime opTime) {
    if (oldestFirst.isEmpty()) {
      return null;
    }
    int at = oldestFirst.size() - 1;
    while (at > 0 && !oldestFirst.get(at).holds(opTime)) {
      at--;
    }
    return oldestFirst.get(at);
  }

  /** The segment after this one, if the position is the final end of this one. */
  Segment after(Segment segment, long position) throws EntriesDroppedException {
    int at = oldestFirst.indexOf(segment);
    if (at < 0) {
      OpTime first = isEmpty() ? OpTime.NULL : oldest().header().first();
      throw new EntriesDroppedException(
          "the oplog now begins with entry " + first + "; older ones have been dropped");
    }
    boolean newest = at == oldestFirst.size() - 1;
    return newest || position < segment.end() ? null : oldestFirst.get(at + 1);
  }

  /**
   * Drops the oldest segments from the log as far as the limits allow; their files remain.
   *
   * @param last the newest entry of the log
   */
  void retire(Retention.Limits limits, OpTime last) {
    List<Retention.Candidate> candidates = new ArrayList<>();
    for (int i = 0; i < oldestFirst.size(); i++) {
      // the last entry of a segment is before the first one of the next
      OpTime bound = i + 1 < oldestFirst.size() ? oldestFirst.get(i + 1).header().first() : last;
      candidates.add(new Retention.Candidate(oldestFirst.get(i).file().size(), bound));
    }
    List<Segment> oldest = oldestFirst.subList(0, Retention.decide(candidates, limits));
    if (!oldest.isEmpty()) {
      OpTime firstKept = oldestFirst.get(oldest.size()).header().first();
      if (firstKept.isAfter(limits.pin())) {
        throw KEEPS_UNFLUSHED.violated("a drop up to %s with %s flushed", firstKept, limits.pin());
      }
    }
    dropped.addAll(oldest);
    oldest.clear();
  }

  /** Deletes the files of dropped segments, on any thread; returns their number. */
  int deleteDropped() throws IOException {
    int gone = 0;
    for (Segment oldest = dropped.peek(); oldest != null; oldest = dropped.peek()) {
      // pacing many would keep the caller from flushing and from preparing the next segment
      if (gone == 0 && dropped.size() == 1) {
        disk.retire(SegmentHeader.fileName(oldest.header().number()), oldest.file());
      } else {
        delete(oldest);
      }
      dropped.remove(oldest);
      gone++;
    }
    return gone;
  }

  /** Deletes the segments after that one; null for all. */
  void deleteAfter(Segment kept) throws IOException {
    while (!isEmpty() && newest() != kept) {
      delete(oldestFirst.removeLast());
    }
  }

  private void delete(Segment gone) throws IOException {
    disk.delete(SegmentHeader.fileName(gone.header().number()));
    gone.file().close();
  }

  void close() throws IOException {
    for (Segment segment : oldestFirst) {
      segment.file().close();
    }
    for (Segment segment : dropped) {
      segment.file().close();
    }
  }
}
