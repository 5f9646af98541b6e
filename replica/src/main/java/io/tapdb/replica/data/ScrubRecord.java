// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.LogDisk;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How far a node is with its search for damage. It survives in a {@link NoteFile}. Thread-safe. */
public final class ScrubRecord {
  private static final String FILE = "SCRUB";

  private final NoteFile file;
  private final NodeClock clock;
  private final LongAdder bytesRead = new LongAdder();
  private volatile Passes passes;

  /**
   * The passes that a node knows of.
   *
   * @param current the unfinished one, or null
   * @param last the last one that has ended, or null
   */
  public record Passes(ScrubPass current, ScrubPass last) {
    private static Passes parse(Doc stored) {
      return new Passes(
          ScrubPass.parse(stored.get("current")), ScrubPass.parse(stored.get("last")));
    }

    /** What the disk of a stopped node says; nothing if that cannot be read. */
    public static Passes storedOn(LogDisk disk) {
      try {
        return parse(Objects.requireNonNullElse(new MemberFiles(disk).read(FILE), Doc.EMPTY));
      } catch (IOException unreadable) {
        return new Passes(null, null);
      }
    }

    /** The files that either has found damaged. They may have been mended since. */
    public Set<ScrubPass.FileName> suspects() {
      return Stream.of(current, last)
          .filter(Objects::nonNull)
          .flatMap(pass -> pass.damaged().stream())
          .collect(Collectors.toUnmodifiableSet());
    }

    /** Writes the fields {@code current} and {@code last}, as far as there are such passes. */
    public DocWriter write(DocWriter into) {
      return into.put("current", current == null ? Value.MISSING : Value.of(current.toDoc()))
          .put("last", last == null ? Value.MISSING : Value.of(last.toDoc()));
    }
  }

  ScrubRecord(NodePorts ports) {
    this.file = new NoteFile(FILE, ports);
    this.clock = ports.clock();
    this.passes = Passes.parse(file.read());
  }

  public Passes passes() {
    return passes;
  }

  /** Replaces the passes, in memory. */
  public void update(Passes next) {
    passes = next;
  }

  /** Counts bytes that were read. */
  public void count(long bytes) {
    bytesRead.add(bytes);
  }

  /** Stores the passes, if the disk allows. */
  public synchronized void save() {
    file.write(passes.write(new DocWriter()).build());
  }

  /** Writes what {@code serverStatus} and {@code replSetHealth} show. */
  public void status(DocWriter into) {
    Passes now = passes;
    into.put("running", now.current() == null ? 0 : 1).put("bytesRead", bytesRead.sum());
    if (now.last() != null || now.current() != null) {
      long since = now.last() == null ? now.current().beganMillis() : now.last().endedMillis();
      into.put("ageSeconds", Math.max(0, clock.millis() - since) / 1000);
    }
    now.write(into);
  }
}
