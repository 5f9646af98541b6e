// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Compares the file of a segment with what the open log has written to it, in steps. It reads the
 * disk anew, and only up to where the log was durable when the check was made. What it finds counts
 * only if the segment is still in the log afterwards, and the log has not been truncated. Used by
 * one thread at a time.
 */
public final class SegmentCheck implements Closeable {
  private final LogDisk disk;
  private final String name;
  private final long size;
  private final Content content;
  private LogFile file;
  private SegmentWalk walk;
  private long bytesRead;
  private boolean done;
  private LogReport.Damage damage;

  /**
   * What the file must hold.
   *
   * @param header null if nothing has been written to the file yet
   * @param end offset after its last record
   * @param before an optime before its entries, and not before those of earlier segments
   * @param next the first entry of the next segment, or {@link OpTime#NULL}
   */
  record Content(
      SegmentHeader header, Generation generation, long end, OpTime before, OpTime next) {}

  SegmentCheck(LogDisk disk, long number, long size, Content content) {
    this.disk = disk;
    this.name = SegmentHeader.fileName(number);
    this.size = size;
    this.content = content;
  }

  /** The check of a segment that has been begun, though it may not be on disk yet. */
  static SegmentCheck of(
      LogDisk disk, Segment segment, Generation generation, long written, OpTime next) {
    SegmentHeader header = segment.header();
    long end = Math.min(written, segment.end()) - segment.base();
    OpTime before = new OpTime(header.first().timestamp() - 1, header.first().term());
    Content content =
        new Content(end > SegmentHeader.BYTES ? header : null, generation, end, before, next);
    return new SegmentCheck(disk, header.number(), segment.file().size(), content);
  }

  public String name() {
    return name;
  }

  /**
   * Reads about that many more bytes.
   *
   * @return how many it has read
   * @throws IOException if the file cannot be read for a reason that says nothing about it
   */
  public long advance(long bytes) throws IOException {
    long before = bytesRead;
    try {
      if (file == null) {
        begin();
      }
      while (!done && bytesRead - before < bytes) {
        if (!walk.next()) {
          finish();
        }
        bytesRead = done ? content.end() : walk.end();
      }
    } catch (NoSuchFileException missing) {
      loseAll("it is missing");
    } catch (IOException failed) {
      if (!(failed instanceof EOFException) && !DiskErrors.isOfMedium(failed)) {
        throw failed;
      }
      loseAll(failed.getMessage());
    }
    return bytesRead - before;
  }

  private void begin() throws IOException {
    file = disk.openUncached(name);
    SegmentHeader header = content.header();
    if (file.size() != size) {
      loseAll("it has " + file.size() + " bytes instead of " + size);
    } else if (header == null) {
      done = true;
    } else if (hasHeader(header.encode())) {
      walk = new SegmentWalk(name, file, header, content.generation(), content.end());
    } else {
      loseAll("its header cannot be read");
    }
  }

  private boolean hasHeader(byte[] expected) throws IOException {
    byte[] found = new byte[expected.length];
    file.read(0, found, 0, found.length);
    return Arrays.equals(found, expected);
  }

  private void finish() {
    done = true;
    if (walk.end() != content.end()) {
      walk.note("its last records cannot be read", content.next());
    }
    if (!walk.damage().isEmpty()) {
      LogReport.Damage first = walk.damage().getFirst();
      OpTime after = first.after().equals(OpTime.NULL) ? content.before() : first.after();
      String what = first.what() + " at byte " + first.offset();
      damage =
          new LogReport.Damage(name, first.offset(), what, after, walk.damage().getLast().next());
    }
  }

  private void loseAll(String what) {
    done = true;
    damage = new LogReport.Damage(name, 0, what, content.before(), content.next());
  }

  public boolean isDone() {
    return done;
  }

  /**
   * All damage of the file as one stretch, once the check is done. Its {@code next} may be in the
   * next segment, and is {@link OpTime#NULL} only if it reaches to the end of the log.
   */
  public Optional<LogReport.Damage> damage() {
    return Optional.ofNullable(damage);
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
