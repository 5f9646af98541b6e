// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import io.tapdb.invariant.Invariant;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The capped log of a member: entries in order of {@link OpTime}, in checksummed segments.
 *
 * <p><b>Threads.</b> One thread at a time appends (the commit lane) and one at a time commits (the
 * committer). They meet only when the committer takes over the pending bytes under this object's
 * lock, which neither holds during I/O. Any thread may read: a cursor sees what has been written.
 * Any thread may prepare and drop segments, in {@link #space}; {@link #truncateAfter} runs only
 * while nobody appends or commits.
 *
 * <p><b>Durability.</b> {@link #durable} advances only after write and fsync. A truncation is on
 * disk, as a new {@code Generation}, before anything overwrites the removed entries.
 */
public final class Oplog implements Closeable {
  /** The one small file of the log. It begins with the CRC-32C of its other bytes. */
  public static final String GENERATION_FILE = "GENERATION";

  private static final Invariant IN_ORDER = new Invariant("oplog entries are in optime order");
  private static final Invariant DURABLE_IS_APPENDED =
      new Invariant("the durable optime only rises, and never passes the last appended entry");

  private final LogDisk disk;
  private final String recoveryMessage;
  private final List<String> passedDamage;

  private Generation generation;
  private final Segments segments;
  private final OplogSpace space;
  private final UnwrittenEntries unwritten = new UnwrittenEntries();
  private long appendPosition;
  private int link;
  private OpTime last;
  private volatile OpTime durable;
  private volatile long written;
  private volatile boolean stuck;
  private long marked;

  /** Segments up to this number are damaged, and get as few further entries as possible. */
  private long leftUpTo;

  private Oplog(LogDisk disk, OplogSettings settings, LogScan.Result found, Generation generation) {
    this.disk = disk;
    this.recoveryMessage = found.torn();
    this.passedDamage = found.passed();
    this.generation = generation;
    this.segments = new Segments(disk, found.segments());
    this.space = new OplogSpace(this, disk, segments, settings);
    this.appendPosition = found.end();
    this.link = found.link();
    this.last = found.last();
    this.durable = found.last();
    this.written = found.end();
    // marks of earlier generations are not valid in this one
    this.marked = found.torn() == null ? found.forced() : 0;
  }

  /**
   * Opens or creates the log of that directory and truncates a torn tail. A log with entries opens
   * on a full disk too: entries can be read, and appended until the newest segment is full.
   *
   * <p>Entries that may not have been synced are made durable before this returns: see {@link
   * UnsyncedEntries}.
   *
   * @param replayFrom the newest entry that the stable store already holds; damage in older ones
   *     does not matter
   * @throws OplogDamagedException when entries that had been durable cannot be read
   */
  public static Oplog open(LogDisk disk, OplogSettings settings, OpTime replayFrom)
      throws IOException {
    disk.force();
    LogScan.Result found = LogScan.run(disk, replayFrom);
    Generation.file(disk).mend();
    UnsyncedEntries.write(found);
    Generation generation = found.generation();
    if (found.torn() != null) {
      generation = generation.next(disk, found.end());
    }
    Oplog oplog = new Oplog(disk, settings, found, generation);
    oplog.segments.deleteUnused();
    if (found.torn() != null) {
      oplog.eraseAfterEnd();
    }
    try {
      oplog.space.prepareSpare();
    } catch (DiskFullException full) {
      if (oplog.isEmpty()) {
        throw full;
      }
    }
    return oplog;
  }

  /**
   * Opens a damaged log that is not going to be replayed, because its store is lost. It passes over
   * all damage before its last entry, and so still shows what the member has acknowledged.
   *
   * @throws OplogDamagedException when its end is damaged or torn, or a segment is missing or cut
   */
  public static Oplog openPastDamage(LogDisk disk, OplogSettings settings) throws IOException {
    // opening would delete the segments before a break
    boolean isWhole = SegmentChain.of(disk, Generation.read(disk)).firstUsable(OpTime.NEVER) == 0;
    return open(disk, settings, isWhole ? OpTime.NEVER : OpTime.NULL);
  }

  /**
   * Opens the entries of a damaged log that come before the damage, and changes no file. They are
   * only to be read, until {@link #closeFiles}.
   */
  public static Oplog openReadable(LogDisk disk, OplogSettings settings, OpTime replayFrom)
      throws IOException {
    LogScan.Result found = LogScan.untilDamage(disk, replayFrom);
    return new Oplog(disk, settings, found, found.generation());
  }

  /** Deletes the log of that directory without reading it; it must not be open. */
  public static void discard(LogDisk disk) throws IOException {
    new Segments(disk, List.of()).deleteUnused();
    Generation.file(disk).delete();
  }

  /** The segments in which opening found damage, all of it in entries that need no replay. */
  public List<String> passedDamage() {
    return passedDamage;
  }

  /**
   * Overwrites what follows the end. If a full disk prevents that, the next start reports a torn
   * write there, but reads no entries from it.
   */
  private void eraseAfterEnd() throws IOException {
    try {
      if (!segments.isEmpty()) {
        segments.newest().eraseFrom(appendPosition);
      }
    } catch (DiskFullException full) {
      // what is left there has an earlier generation and is ignored
    }
  }

  /** Says what was truncated when the log was opened; null if it ended cleanly. */
  public String recoveryMessage() {
    return recoveryMessage;
  }

  /** The limits of the log, its next segment, and the dropping of its oldest ones. */
  public OplogSpace space() {
    return space;
  }

  /** The oldest entry, or {@link OpTime#NULL} in an empty log. */
  public synchronized OpTime first() {
    return segments.isEmpty() ? OpTime.NULL : segments.oldest().header().first();
  }

  /** The newest entry appended, which may not be durable yet. */
  public synchronized OpTime last() {
    return last;
  }

  /** The newest entry that survives a crash. */
  public OpTime durable() {
    return durable;
  }

  /** Whether the log has no entries. */
  public synchronized boolean isEmpty() {
    return segments.isEmpty();
  }

  /** Whether no entry has ever been dropped from the beginning. */
  public synchronized boolean hasFullHistory() {
    return segments.hasFullHistory();
  }

  /**
   * The size of the entries: {@link OplogSpace#bytes} without the unused end of the newest segment.
   */
  public synchronized long usedBytes() {
    return segments.isEmpty() ? 0 : appendPosition - segments.oldest().base();
  }

  /** How many bytes wait for the next {@link #commit}. */
  public synchronized long pendingBytes() {
    return unwritten.size();
  }

  /**
   * Whether entries of that many bytes, including their frames, can be appended now. If not, too
   * much is pending, or the next segment is not ready, as on a full disk, or they exceed {@link
   * OplogSpace#maxBytesAtOnce}.
   */
  public synchronized boolean hasRoomFor(long bytes) {
    return hasRoomForNewTerm(bytes + space.reservedForTerms());
  }

  /**
   * Like {@link #hasRoomFor}, but for the first entry of a term, which may use the space reserved
   * for it. Without that entry there is no primary, and nobody could delete data to free some
   * space.
   */
  public synchronized boolean hasRoomForNewTerm(long bytes) {
    return !stuck && space.admits(bytes, unwritten.size(), roomInSegment());
  }

  /** Whether the last commit found the disk full: nothing should be appended until one succeeds. */
  public boolean isDiskFull() {
    return stuck;
  }

  private long roomInSegment() {
    return segments.isEmpty() ? 0 : segments.newest().limit() - appendPosition;
  }

  /**
   * Appends an entry in memory; it is on disk after a {@link #commit}. The caller has checked
   * {@link #hasRoomFor}, and the optime is after {@link #last}. The array must not change.
   */
  public synchronized void append(OpTime opTime, byte[] entry) {
    if (!opTime.isAfter(last)) {
      throw IN_ORDER.violated("%s after %s", opTime, last);
    }
    if (RecordFormat.bytesFor(entry.length) > roomInSegment()
        || (segments.nextNumber() <= leftUpTo + 1 && space.hasSpare())) {
      roll(opTime);
    }
    Segment segment = segments.newest();
    segment.offer(opTime, appendPosition);
    RecordFormat.Frame frame = new RecordFormat.Frame(link, generation.number(), written, opTime);
    link = unwritten.append(segment, appendPosition, frame, entry);
    appendPosition = unwritten.end();
    segment.end(appendPosition);
    last = opTime;
  }

  private void roll(OpTime first) {
    if (!space.hasSpare()) {
      throw new IllegalStateException("no segment is ready for entry " + first);
    }
    RecordFormat.Frame frame = new RecordFormat.Frame(link, generation.number(), written, first);
    segments.begin(space.takeSpare(), appendPosition, frame);
    appendPosition = segments.newest().end();
  }

  /**
   * Writes and fsyncs all pending entries, including those that a full disk has refused before.
   *
   * @return false if nothing was pending
   * @throws DiskFullException when the disk has no room although the segment was allocated: file
   *     systems that never write in place need space for every write. Nothing is lost, the next
   *     call tries again
   * @throws IOException when the disk fails; what is on disk is then unknown and the node must stop
   */
  public boolean commit() throws IOException {
    boolean refusedBefore = stuck;
    boolean any = commitNext();
    if (refusedBefore) {
      // the first call wrote only what had been refused; more may have been appended since
      commitNext();
    }
    return any;
  }

  private boolean commitNext() throws IOException {
    PendingWrites taken;
    synchronized (this) {
      taken = unwritten.take();
      if (taken == null) {
        return false;
      }
      if (durable.isAfter(taken.last()) || taken.last().isAfter(last)) {
        throw DURABLE_IS_APPENDED.violated("%s outside of %s to %s", taken.last(), durable, last);
      }
    }
    try {
      taken.write();
    } catch (DiskFullException full) {
      stuck = true;
      throw full;
    }
    stuck = false;
    written = taken.end();
    durable = taken.last();
    synchronized (this) {
      unwritten.written();
    }
    return true;
  }

  /**
   * Writes a mark of how far the log is durable, which distinguishes damage to its newest entries
   * from a torn write. As this takes an fsync, the committer does it only when the log is idle.
   */
  public void markForced() throws IOException {
    Segment newest;
    long position = written;
    synchronized (this) {
      if (segments.isEmpty() || marked == position) {
        return;
      }
      newest = segments.newest();
    }
    try {
      SegmentHeader.writeMark(newest.file(), generation.number(), position);
      newest.file().force();
      marked = position;
    } catch (DiskFullException full) {
      // the mark is optional
    }
  }

  /** A cursor positioned before the first entry after that optime. */
  public OplogCursor after(OpTime opTime) throws IOException {
    return new OplogCursor(this, opTime);
  }

  /** A cursor that returns every entry of a later timestamp, possibly after a few earlier ones. */
  public OplogCursor afterTimestamp(long timestamp) throws IOException {
    Segment segment = segmentBefore(timestamp);
    OpTime first = segment == null ? first() : segment.header().first();
    return first.equals(OpTime.NULL)
        ? after(OpTime.NULL)
        : after(new OpTime(timestamp, first.term()));
  }

  /**
   * The optime of an entry shortly before that timestamp. Used to walk the log backwards in steps.
   *
   * @return null if there is no earlier entry
   */
  public OpTime indexedBefore(long timestamp) throws IOException {
    Segment segment = segmentBefore(timestamp);
    return segment == null ? null : segment.indexedBefore(timestamp);
  }

  private synchronized Segment segmentBefore(long timestamp) {
    return segments.before(timestamp);
  }

  /** Whether the log has exactly that entry, on disk or not. */
  public boolean has(OpTime opTime) throws IOException {
    Segment segment;
    synchronized (this) {
      if (opTime.equals(last) || unwritten.has(opTime)) {
        return !opTime.equals(OpTime.NULL);
      }
      segment = first().isAfter(opTime) || opTime.isAfter(last) ? null : segments.holding(opTime);
    }
    return segment != null && segment.find(opTime, written) != null;
  }

  /** An entry that has been written, or null if the log does not have it. Nobody may change it. */
  public byte[] entry(OpTime opTime) throws IOException {
    Segment segment = segmentFor(opTime);
    RecordReader found = segment == null ? null : segment.find(opTime, written);
    return found == null ? null : segment.entry(found);
  }

  /**
   * Goes on in a later segment than a damaged one, as soon as there is an entry to append.
   *
   * @param file the name of the damaged segment
   * @return the first entry after that segment; {@link OpTime#NULL} while there is none
   */
  public synchronized OpTime leave(String file) {
    long number = SegmentHeader.number(file);
    if (number < segments.nextNumber()) {
      leftUpTo = Math.max(leftUpTo, number);
    }
    return segments.firstAfter(number);
  }

  /** The name of the segment that entries are appended to. */
  public synchronized String newestFile() {
    return SegmentHeader.fileName(segments.nextNumber() - 1);
  }

  /** The newest entry of an earlier timestamp, or {@link OpTime#NULL}. */
  public OpTime before(long timestamp) throws IOException {
    Segment segment;
    synchronized (this) {
      OpTime found = unwritten.before(timestamp);
      if (found != null) {
        return found;
      }
      segment = segments.before(timestamp);
    }
    return segment == null ? OpTime.NULL : segment.lastBefore(timestamp, written);
  }

  /** A check for the file of each segment, the oldest first and the spare one last. */
  public synchronized List<SegmentCheck> checks() {
    List<Segment> all = segments.all();
    List<SegmentCheck> checks = new ArrayList<>();
    for (int at = 0; at < all.size(); at++) {
      OpTime next = at + 1 < all.size() ? all.get(at + 1).header().first() : OpTime.NULL;
      checks.add(SegmentCheck.of(disk, all.get(at), generation, written, next));
    }
    SpareSegment spare = space.spare();
    if (spare != null) {
      SegmentCheck.Content none = new SegmentCheck.Content(null, generation, 0, last, OpTime.NULL);
      checks.add(new SegmentCheck(disk, spare.number(), spare.file().size(), none));
    }
    return checks;
  }

  synchronized List<Segment> allSegments() {
    return segments.all();
  }

  long writtenPosition() {
    return written;
  }

  /** The segment that holds the first entry after that optime, or null in an empty log. */
  synchronized Segment segmentFor(OpTime opTime) {
    return segments.holding(opTime);
  }

  /** The segment after this one, if the position is the final end of this one. */
  synchronized Segment segmentAfter(Segment segment, long position) throws EntriesDroppedException {
    return segments.after(segment, position);
  }

  /**
   * Truncates the log after that entry. Nobody may append or commit meanwhile.
   *
   * @param keep the entry that becomes the last one; if the log begins after it, all entries are
   *     removed
   */
  public synchronized void truncateAfter(OpTime keep) throws IOException {
    commit();
    // new segments may reuse the numbers of dropped ones
    segments.deleteDropped();
    Segment kept = segments.isEmpty() || !segments.oldest().holds(keep) ? null : segmentFor(keep);
    Segment.End end = kept == null ? Segment.End.OF_NOTHING : kept.endAfter(keep);
    generation = generation.next(disk, end.position());
    dropAfter(kept, end.position());
    appendPosition = end.position();
    written = end.position();
    marked = 0;
    link = end.checksum();
    last = kept == null ? OpTime.NULL : keep;
    durable = last;
    eraseAfterEnd();
  }

  /**
   * Empties the log, to continue after data copied from another member: the next entry may have any
   * optime, and {@link #hasFullHistory} is false from that entry on. Nobody may append or commit
   * meanwhile.
   */
  public synchronized void reset() throws IOException {
    truncateAfter(OpTime.NULL);
    segments.reset();
  }

  private void dropAfter(Segment kept, long position) throws IOException {
    // the number of the spare follows those of the segments deleted now
    space.deleteSpare();
    segments.deleteAfter(kept);
    if (kept != null) {
      kept.truncate(position);
    }
  }

  /**
   * Writes and fsyncs what is pending, marks the log as durable to its end, and closes the files.
   */
  @Override
  public void close() throws IOException {
    try {
      commit();
      markForced();
    } finally {
      closeFiles();
    }
  }

  /** Closes the files as the end of the process would: pending entries are lost. */
  public synchronized void closeFiles() throws IOException {
    // a second close must not retry a mark that a full disk has refused
    marked = written;
    segments.close();
    space.closeSpare();
  }
}
