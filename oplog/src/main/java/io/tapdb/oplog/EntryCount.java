// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

/**
 * How many entries a log has, found without reading it. Segments that have not been read since the
 * log was opened are taken to have entries of the same size as the others.
 *
 * @param bytes their size, with their frames
 */
public record EntryCount(long entries, long bytes) {
  public static EntryCount of(Oplog log) {
    long bytes = 0;
    long knownBytes = 0;
    long known = 0;
    for (Segment segment : log.allSegments()) {
      long entries = segment.knownEntries();
      long size = segment.end() - segment.base() - SegmentHeader.BYTES;
      bytes += size;
      knownBytes += entries == 0 ? 0 : size;
      known += entries;
    }
    return new EntryCount(
        knownBytes == 0 ? known : Math.round((double) bytes / knownBytes * known), bytes);
  }
}
