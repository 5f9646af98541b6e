// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Iterates over the readable entries of one segment and records the damage between them. Used by
 * one thread.
 */
final class SegmentWalk {
  private final String name;
  private final SegmentHeader header;
  private final Generation generation;
  private final RecordReader records;
  private final long limit;
  private final List<LogReport.Damage> damage = new ArrayList<>();
  private long end = SegmentHeader.BYTES;
  private int link;
  private OpTime last = OpTime.NULL;
  private long forced;
  private int firstLink;

  /**
   * @param limit offset at which the records end, at the latest
   */
  SegmentWalk(String name, LogFile file, SegmentHeader header, Generation generation, long limit) {
    this.name = name;
    this.header = header;
    this.generation = generation;
    this.records = new RecordReader(file);
    this.limit = Math.min(limit, file.size());
    this.link = header.link();
  }

  /** Steps to the next entry that can be read. */
  boolean next() throws IOException {
    long offset = end;
    if (!isEntry(offset)) {
      offset = nextEntry(offset + 8);
      if (offset < 0) {
        return false;
      }
      note("its records cannot be read", records.frame().opTime());
    } else if (records.frame().link() != link) {
      note("the next record does not continue the one before", records.frame().opTime());
    }
    if (last.equals(OpTime.NULL)) {
      firstLink = records.frame().link();
    }
    link = records.checksum();
    last = records.frame().opTime();
    forced = Math.max(forced, records.frame().forced());
    end = records.next();
    return true;
  }

  /** Records damage that begins after the last entry found. */
  void note(String what, OpTime next) {
    damage.add(new LogReport.Damage(name, end, what, last, next));
  }

  private boolean isEntry(long offset) throws IOException {
    return records.moveTo(offset, limit)
        && generation.admits(header.base() + offset, records.frame().generation())
        && records.frame().opTime().isAfter(last);
  }

  /** The nearest offset from there on at which an entry can be read, or -1. */
  private long nextEntry(long from) throws IOException {
    long offset = nextCandidate(from);
    while (offset >= 0 && !isEntry(offset)) {
      offset = nextCandidate(offset + 8);
    }
    return offset;
  }

  private long nextCandidate(long from) throws IOException {
    return records.nextCandidate(from, limit, header.generation(), generation.number());
  }

  OpTime opTime() {
    return last;
  }

  byte[] entry() throws IOException {
    return records.payload();
  }

  /** Offset after the last entry found. */
  long end() {
    return end;
  }

  /** Checksum of the last record found. */
  int link() {
    return link;
  }

  /** The link of the first entry found: the checksum of the record before it. */
  int firstLink() {
    return firstLink;
  }

  /** Position up to which the log was on disk, according to the entries found. */
  long forced() {
    return forced;
  }

  List<LogReport.Damage> damage() {
    return damage;
  }
}
