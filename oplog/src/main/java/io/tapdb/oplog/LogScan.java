// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the end of a log when it is opened.
 *
 * <p>From the segment with the first entry to replay, every record is checked: its checksum, its
 * link to the previous record, its generation. The first invalid record is either a torn write at
 * the end of the log or damage to entries that were on disk. To distinguish them, each record,
 * segment header and mark contains a <em>witness</em>: the position up to which the log was on disk
 * when it was written. If a witness found anywhere is a position after the valid records,
 * acknowledged entries may be lost and the log is damaged. The stable store is a witness too, and
 * so is a record that is complete but for one bit ({@link FlippedBit}). Otherwise what follows was
 * never acknowledged, and the log is truncated there.
 *
 * <p>Damage before the newest entry that the stable store holds is passed over: a start needs none
 * of those entries.
 */
final class LogScan {
  private final LogDisk disk;
  private final Generation generation;
  private final boolean endsAtDamage;
  private final List<Segment> segments = new ArrayList<>();
  private final Set<String> passedOver = new HashSet<>();
  private long witnessed;
  private String discarded;
  private final List<String> passed = new ArrayList<>();

  /**
   * The state of a log as found.
   *
   * @param forced position up to which it is known to be on disk; later entries can be read, but
   *     may be in the page cache only
   * @param passed the files with damage that was passed over
   */
  record Result(
      Generation generation,
      List<Segment> segments,
      long forced,
      long end,
      int link,
      OpTime last,
      String torn,
      List<String> passed) {}

  private LogScan(LogDisk disk, Generation generation, boolean endsAtDamage) {
    this.endsAtDamage = endsAtDamage;
    this.disk = disk;
    this.generation = generation;
  }

  /**
   * Scans the log.
   *
   * @param from entries up to this one need not be read; {@link OpTime#NULL} reads all
   * @return where the log ends; {@code torn} says what has to be truncated there, or is null
   * @throws OplogDamagedException when entries that were on disk cannot be read
   */
  static Result run(LogDisk disk, OpTime from) throws IOException {
    LogScan scan = new LogScan(disk, Generation.read(disk), false);
    scan.openSegments(from);
    return scan.walk(from);
  }

  /** The same for a damaged log, which is taken to end where it cannot be read. */
  static Result untilDamage(LogDisk disk, OpTime from) throws IOException {
    LogScan scan = new LogScan(disk, Generation.read(disk), true);
    try {
      scan.openSegments(from);
    } catch (OplogDamagedException damaged) {
      // the segments before are open
    }
    return scan.walk(from);
  }

  private void openSegments(OpTime from) throws IOException {
    SegmentChain chain = SegmentChain.of(disk, generation);
    List<String> names = chain.names();
    int first = chain.firstUsable(from);
    if (first > 0) {
      passed.add(names.get(first - 1));
    }
    for (String name : names.subList(first, names.size())) {
      LogFile file = disk.open(name);
      SegmentHeader header = SegmentHeader.read(file);
      if (header != null && !generation.admits(header.base(), header.generation())) {
        file.close();
        continue;
      }
      if (header == null || followsGap(header)) {
        skipFile(name, file, header);
        file.close();
        continue;
      }
      join(name, header);
      if (!segments.isEmpty()) {
        segments.getLast().end(header.previousEnd());
      }
      segments.add(new Segment(header, file, header.base() + SegmentHeader.BYTES, null));
    }
    String lost = chain.lostEnd(segments.isEmpty() ? null : segments.getLast());
    if (lost != null) {
      throw damaged(lost);
    }
  }

  /**
   * Whether the previous segment was skipped. This happens if one commit began both, and only the
   * header of this one reached the disk.
   */
  private boolean followsGap(SegmentHeader header) {
    boolean follows =
        !segments.isEmpty() && header.number() == segments.getLast().header().number() + 1;
    return !follows && passedOver.contains(SegmentHeader.fileName(header.number() - 1));
  }

  /**
   * Skips a file without a valid header, or one that comes after such a file. It is a spare, or a
   * segment that was never synced. If a witness in it shows that it was synced, the log is damaged.
   */
  private void skipFile(String name, LogFile file, SegmentHeader header) throws IOException {
    passedOver.add(name);
    long base = segments.isEmpty() ? 0 : segments.getLast().limit();
    RecordReader records = new RecordReader(file);
    long before = witnessed;
    witnessed = SegmentHeader.readMark(file, generation.number());
    if (header != null) {
      witnessed = Math.max(witnessed, header.forced());
    }
    collectWitnesses(records, SegmentHeader.BYTES, file.size());
    if (witnessed > base + SegmentHeader.BYTES) {
      throw damaged(
          header == null
              ? "the header of segment " + name + " cannot be read"
              : "segment " + name + " follows one whose header cannot be read");
    }
    witnessed = Math.max(before, witnessed);
    if (records.hasBytes(0, file.size())) {
      discarded = neverForced(name);
    }
  }

  private void join(String name, SegmentHeader header) throws IOException {
    if (segments.isEmpty()) {
      return;
    }
    Segment before = segments.getLast();
    if (header.number() != before.header().number() + 1 || header.base() != before.limit()) {
      throw damaged(
          "segment "
              + name
              + " does not follow segment "
              + SegmentHeader.fileName(before.header().number())
              + ": a file between them is missing or its header is damaged");
    }
  }

  private Result walk(OpTime from) throws IOException {
    if (segments.isEmpty()) {
      return new Result(generation, segments, 0, 0, 0, OpTime.NULL, discarded, passed);
    }
    int at = startingSegment(from);
    OpTime last = OpTime.NULL;
    int link = segments.get(at).header().link();
    while (true) {
      Segment segment = segments.get(at);
      SparseIndex index = new SparseIndex();
      RecordReader records = new RecordReader(segment.file());
      long offset = SegmentHeader.BYTES;
      witness(segment);
      while (true) {
        if (!records.moveTo(offset, recordsEnd(at))
            || !follows(segment, offset, records.frame(), link)) {
          long resumed = from.isAfter(last) ? records.nextAfter(last, offset, recordsEnd(at)) : -1;
          if (resumed < 0 || records.frame().opTime().isAfter(from)) {
            break;
          }
          passed.add(SegmentHeader.fileName(segment.header().number()));
          // what the store holds was on disk
          witnessed = Math.max(witnessed, segment.base() + resumed);
          index.afterGap();
          offset = resumed;
        }
        last = records.frame().opTime();
        link = records.checksum();
        witnessed = Math.max(witnessed, records.frame().forced());
        index.offer(last, (int) offset);
        offset = records.next();
      }
      long end = segment.base() + offset;
      boolean whole = at + 1 < segments.size() && isJoined(segments.get(at + 1), end, link);
      segments.set(at, new Segment(segment.header(), segment.file(), end, index));
      if (!whole) {
        if (!endsAtDamage) {
          requireTorn(at, link, last, from);
        }
        return endAt(at, end, link, last);
      }
      at++;
    }
  }

  private int startingSegment(OpTime from) {
    int at = segments.size() - 1;
    while (at > 0 && !segments.get(at).holds(from)) {
      at--;
    }
    return at;
  }

  /**
   * The offset at which the records of a segment end, at the latest. The header of the next segment
   * has it, if there is one: complete records that a truncation removed may still follow.
   */
  private long recordsEnd(int at) {
    Segment segment = segments.get(at);
    // a file may have been cut anywhere, but records end at multiples of 8
    long size = segment.file().size() & -8L;
    return at + 1 < segments.size()
        ? Math.min(segments.get(at + 1).header().previousEnd() - segment.base(), size)
        : size;
  }

  private boolean follows(Segment segment, long offset, RecordFormat.Frame frame, int link) {
    return frame.link() == link && generation.admits(segment.base() + offset, frame.generation());
  }

  private static boolean isJoined(Segment next, long end, int link) {
    return next.header().previousEnd() == end && next.header().link() == link;
  }

  private void witness(Segment segment) throws IOException {
    witnessed =
        Math.max(
            witnessed,
            Math.max(
                segment.header().forced(),
                SegmentHeader.readMark(segment.file(), generation.number())));
  }

  /** Fails if anything shows that the log went on after the valid records of that segment. */
  private void requireTorn(int at, int link, OpTime last, OpTime stored) throws IOException {
    Segment broken = segments.get(at);
    long end = broken.end();
    RecordReader rest = new RecordReader(broken.file());
    long offset = end - broken.base();
    collectWitnesses(rest, offset + 8, broken.file().size());
    for (Segment later : segments.subList(at + 1, segments.size())) {
      witness(later);
      collectWitnesses(new RecordReader(later.file()), SegmentHeader.BYTES, later.file().size());
    }
    String though;
    if (witnessed > end) {
      though = "the log was on disk up to " + (witnessed - end) + " bytes after it";
    } else if (stored.isAfter(last)
        && !last.equals(OpTime.NULL)
        && rest.hasBytes(offset, broken.file().size())) {
      though = "the data on disk reach to " + stored;
    } else if (new FlippedBit(broken.file(), offset).isThere(link)) {
      though = "the entry there is complete but for one bit";
    } else {
      return;
    }
    throw damaged(
        "segment "
            + SegmentHeader.fileName(broken.header().number())
            + " cannot be read at byte "
            + offset
            + ", though "
            + though
            + "; the last entry before is "
            + last);
  }

  private Result endAt(int at, long end, int link, OpTime last) throws IOException {
    Segment broken = segments.get(at);
    RecordReader rest = new RecordReader(broken.file());
    long offset = end - broken.base();
    String name = SegmentHeader.fileName(broken.header().number());
    boolean tornRecord = rest.hasBytes(offset, broken.file().size());
    boolean begunOnly = hasHeaderOnly(at, offset, last);
    String torn = discarded;
    if (tornRecord || at < segments.size() - 1) {
      torn =
          "segment "
              + name
              + " ends in a write that was never acknowledged; it is truncated at byte "
              + offset
              + ", after entry "
              + last;
    } else if (begunOnly) {
      torn = neverForced(name);
    }
    if (begunOnly) {
      broken.file().close();
      long before = at == 0 ? 0 : broken.header().previousEnd();
      return new Result(
          generation, segments.subList(0, at), witnessed, before, link, last, torn, passed);
    }
    return new Result(
        generation, segments.subList(0, at + 1), witnessed, end, link, last, torn, passed);
  }

  /**
   * Whether only the header of a segment reached the disk, but not the first entry that it names.
   */
  private boolean hasHeaderOnly(int at, long offset, OpTime last) {
    return offset == SegmentHeader.BYTES
        && (at == 0 ? segments.getFirst().header().previousEnd() == 0 : !last.equals(OpTime.NULL));
  }

  private static String neverForced(String segment) {
    return "segment " + segment + " was begun but never synced and is dropped with its content";
  }

  /** Reads the witness of every valid record after the offset, also after invalid ones. */
  private void collectWitnesses(RecordReader records, long from, long limit) throws IOException {
    long offset = records.nextCandidate(from, limit, generation.number());
    while (offset >= 0) {
      boolean sound = records.moveTo(offset, limit);
      if (sound) {
        witnessed = Math.max(witnessed, records.frame().forced());
      }
      long next = sound ? records.next() : offset + 8;
      offset = records.nextCandidate(next, limit, generation.number());
    }
  }

  private static OplogDamagedException damaged(String what) {
    return new OplogDamagedException(
        "the oplog is damaged: "
            + what
            + ". Entries that were acknowledged may be lost. Restore this member from another"
            + " member or from a backup; to look at what is left, copy the data directory first.");
  }
}
