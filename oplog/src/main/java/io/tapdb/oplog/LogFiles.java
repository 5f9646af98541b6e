// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The segments of a log under inspection, even those with an unreadable header, and any gaps
 * between them.
 */
final class LogFiles {
  /** How many truncations since the newest header to allow for if their number is unreadable. */
  private static final int MORE_CUTS = 64;

  /**
   * One segment.
   *
   * @param readable whether the header was read from the file, not reconstructed
   */
  record Part(String name, LogFile file, SegmentHeader header, boolean readable) {
    long limit() {
      return header.base() + file.size();
    }

    long position(long offset) {
      return header.base() + offset;
    }
  }

  private final LogDisk disk;
  private final List<Part> parts = new ArrayList<>();
  private final List<LogReport.Damage> damage = new ArrayList<>();
  private Generation generation;

  private LogFiles(LogDisk disk) {
    this.disk = disk;
  }

  static LogFiles read(LogDisk disk) throws IOException {
    LogFiles files = new LogFiles(disk);
    List<String> names =
        disk.list().stream().filter(name -> name.endsWith(".log")).sorted().toList();
    List<LogFile> opened = new ArrayList<>();
    List<SegmentHeader> headers = new ArrayList<>();
    for (String name : names) {
      opened.add(disk.open(name));
      headers.add(SegmentHeader.read(opened.getLast()));
    }
    files.readGeneration(headers);
    for (int i = 0; i < names.size(); i++) {
      files.add(names.get(i), opened.get(i), headers.get(i));
    }
    return files;
  }

  private void readGeneration(List<SegmentHeader> headers) throws IOException {
    try {
      generation = Generation.read(disk);
    } catch (OplogDamagedException damaged) {
      note("GENERATION", 0, "the checksum of the file is wrong");
      int known = headers.stream().mapToInt(h -> h == null ? 1 : h.generation()).max().orElse(1);
      generation = new Generation(known + MORE_CUTS, Long.MAX_VALUE);
    }
  }

  private void add(String name, LogFile file, SegmentHeader header) throws IOException {
    if (header != null) {
      if (generation.admits(header.base(), header.generation())) {
        parts.add(new Part(name, file, header, true));
      }
    } else if (new RecordReader(file).hasBytes(0, file.size())) {
      parts.add(new Part(name, file, guess(name, file), false));
    }
  }

  /** Reconstructs an unreadable header from the previous segment and the first readable entry. */
  private SegmentHeader guess(String name, LogFile file) throws IOException {
    Part before = parts.isEmpty() ? null : parts.getLast();
    long base = before == null ? 0 : before.limit();
    SegmentHeader unknown =
        new SegmentHeader(SegmentHeader.number(name), base, 0, 0, 1, 0, OpTime.NULL);
    SegmentWalk walk = new SegmentWalk(name, file, unknown, generation, file.size());
    if (!walk.next()) {
      return unknown;
    }
    return new SegmentHeader(unknown.number(), base, 0, walk.firstLink(), 1, 0, walk.opTime());
  }

  /** Removes the segments that a start would drop, whose entries were never acknowledged. */
  void keep(List<Segment> found) {
    List<Long> kept = found.stream().map(segment -> segment.header().number()).toList();
    long first = kept.isEmpty() ? 0 : kept.getFirst();
    parts.removeIf(
        part ->
            part.header().number() >= first
                && (!part.readable() || !kept.contains(part.header().number())));
  }

  /** Reports headers that cannot be read, and files that are missing or too short. */
  void checkChain() {
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      if (!part.readable()) {
        note(part.name(), 0, "the header cannot be read");
      }
      if (i > 0) {
        checkFollows(parts.get(i - 1), part);
      }
    }
  }

  private void checkFollows(Part before, Part part) {
    long missing = part.header().number() - before.header().number() - 1;
    if (missing > 0) {
      String first = SegmentHeader.fileName(before.header().number() + 1);
      note(
          first,
          0,
          missing == 1 ? "the file is missing" : missing + " files are missing from here");
    } else if (part.readable() && part.header().base() > before.limit()) {
      long bytes = part.header().base() - before.limit();
      note(before.name(), before.file().size(), "the file is " + bytes + " bytes too short");
    }
  }

  private void note(String name, long offset, String what) {
    damage.add(new LogReport.Damage(name, offset, what, OpTime.NULL, OpTime.NULL));
  }

  List<Part> parts() {
    return parts;
  }

  Generation generation() {
    return generation;
  }

  List<LogReport.Damage> damage() {
    return damage;
  }
}
