// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.ScrubPass;
import io.tapdb.replica.port.NodeClock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Goes through the files of a node, kind by kind, and records their damage.
 *
 * <p>Files are read without holding the data, so nothing waits for the walk, and a file may be
 * deleted or replaced under it. Therefore a flaw counts only if the node still needs that file
 * afterwards. Each kind is listed once, so the walk ends however fast new files are made. Used by
 * one thread at a time.
 */
final class FileWalk {
  /** What is small, or holds promises, comes first. */
  private static final List<Damage.Kind> KINDS =
      List.of(
          Damage.Kind.MEMBER_FILE, Damage.Kind.OPLOG, Damage.Kind.LOCAL_STORE, Damage.Kind.STORE);

  private final NodeFiles files;
  private final NodeClock clock;
  private final Predicate<ScrubPass.FileName> wanted;
  private int kindAt;
  private String after;
  private NodeFiles.Listing listing;
  private FileCheck open;

  /**
   * The outcome of a step.
   *
   * @param finished the file that it has finished, or null
   */
  record Progress(long bytes, ScrubPass.FileName finished, boolean isDamaged) {
    static final Progress NONE = new Progress(0, null, false);
  }

  /**
   * A walk over some files.
   *
   * @param reached the file after which it begins; null for the beginning
   */
  FileWalk(
      NodeFiles files,
      NodeClock clock,
      ScrubPass.FileName reached,
      Predicate<ScrubPass.FileName> wanted) {
    this.files = files;
    this.clock = clock;
    this.wanted = wanted;
    this.kindAt = reached == null ? 0 : KINDS.indexOf(reached.kind());
    this.after = reached == null ? "" : reached.name();
  }

  boolean isDone() {
    return kindAt == KINDS.size();
  }

  /**
   * Reads a little; empty while the data are closed. After a failure it needs a {@link #rewind}.
   */
  Optional<Progress> step() throws IOException {
    Damage.Kind kind = KINDS.get(kindAt);
    if (listing == null || !files.ifCurrent(listing, () -> {})) {
      rewind();
      listing = files.list(kind).orElse(null);
      if (listing == null) {
        return Optional.empty();
      }
      listing.checks().keySet().removeIf(name -> !wanted.test(new ScrubPass.FileName(kind, name)));
    }
    Map.Entry<String, FileCheck> next = listing.checks().higherEntry(after);
    if (next == null) {
      kindAt++;
      after = "";
      listing = null;
      return Optional.of(Progress.NONE);
    }
    open = next.getValue();
    return Optional.of(read(new ScrubPass.FileName(kind, next.getKey())));
  }

  private Progress read(ScrubPass.FileName file) throws IOException {
    FileCheck.Step step = open.step();
    if (!step.isLast()) {
      return new Progress(step.bytes(), null, false);
    }
    closeFile();
    boolean isDamaged = false;
    if (step.flaw().isPresent()) {
      isDamaged =
          files.list(file.kind()).filter(now -> now.checks().containsKey(file.name())).isPresent();
      Runnable record = isDamaged ? () -> record(file, step.flaw().get()) : () -> {};
      if (!files.ifCurrent(listing, record)) {
        // the next step lists the files anew
        return new Progress(step.bytes(), null, false);
      }
    }
    after = file.name();
    listing.checks().remove(after);
    return new Progress(step.bytes(), file, isDamaged);
  }

  private void record(ScrubPass.FileName file, FileCheck.Flaw flaw) {
    files
        .data()
        .damage()
        .found(
            new Damage(
                file.kind(),
                file.name(),
                Damage.Notice.SCRUB,
                flaw.reason(),
                clock.millis(),
                flaw.entries()));
  }

  /** Goes back to the beginning of the present file, and holds nothing until the next step. */
  void rewind() {
    listing = null;
    closeFile();
  }

  private void closeFile() {
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException failed) {
      // it was only read
    }
    open = null;
  }
}
