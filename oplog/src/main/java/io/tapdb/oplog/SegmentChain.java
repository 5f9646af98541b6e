// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.List;

/** Checks that the files of a log, sorted by name, follow each other. */
record SegmentChain(LogDisk disk, Generation generation, List<String> names) {
  private record Link(SegmentHeader header, long bytes) {}

  static SegmentChain of(LogDisk disk, Generation generation) throws IOException {
    return new SegmentChain(
        disk,
        generation,
        disk.list().stream().filter(name -> name.endsWith(".log")).sorted().toList());
  }

  /**
   * The index of the oldest file from which the segments follow each other up to the one that holds
   * this entry. What lies before a break is as good as dropped: no reader could cross it.
   */
  int firstUsable(OpTime needed) throws IOException {
    int first = 0;
    Link before = null;
    for (int at = 0; at < names.size(); at++) {
      Link link = read(names.get(at));
      if (link != null && link.header().first().isAfter(needed)) {
        break;
      }
      if (link != null && !follows(before, link.header())) {
        first = at;
      }
      before = link;
    }
    return first;
  }

  private static boolean follows(Link before, SegmentHeader header) {
    return before != null
        && header.number() == before.header().number() + 1
        && header.base() == before.header().base() + before.bytes();
  }

  private Link read(String name) throws IOException {
    try (LogFile file = disk.open(name)) {
      SegmentHeader header = SegmentHeader.read(file);
      return header == null || !generation.admits(header.base(), header.generation())
          ? null
          : new Link(header, file.size());
    }
  }

  /**
   * What shows that the newest entries are gone with a file or a part of one, or null. No record is
   * left to witness that. But a file is created only when the one before is complete, and files are
   * deleted from the newest on.
   *
   * @param newest the last readable segment, null if there is none
   */
  String lostEnd(Segment newest) throws IOException {
    if (newest != null && SegmentHeader.isCut(newest.file())) {
      return "segment " + SegmentHeader.fileName(newest.header().number()) + " is too short";
    }
    if (names.isEmpty()) {
      return null;
    }
    long last = SegmentHeader.number(names.getLast());
    long next = newest == null ? firstOfEmptyLog() : newest.header().number() + 1;
    for (; next < last; next++) {
      String name = SegmentHeader.fileName(next);
      if (!names.contains(name)) {
        return "segment " + name + " is missing";
      }
      try (LogFile file = disk.open(name)) {
        if (file.size() < SegmentHeader.BYTES) {
          return "segment " + name + " is too short";
        }
      }
    }
    return null;
  }

  /** A log that was emptied may begin with number 2, and may still have its former files. */
  private long firstOfEmptyLog() throws IOException {
    long oldest = SegmentHeader.number(names.getFirst());
    try (LogFile file = disk.open(names.getFirst())) {
      if (SegmentHeader.read(file) != null) {
        return oldest;
      }
    }
    return Math.min(oldest, generation.number() == 1 ? 1 : 2);
  }
}
