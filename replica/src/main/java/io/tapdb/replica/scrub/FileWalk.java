// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.DamageRecord;
import io.tapdb.replica.data.ScrubPass;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Goes through the files of a node, kind by kind, reports those with a flaw as suspects, and clears
 * the marks of those that are intact.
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
  private final DamageRecord damage;
  private final Predicate<ScrubPass.FileName> wanted;
  private int kindAt;
  private String after;
  private NodeFiles.Listing listing;
  private FileCheck open;

  /**
   * The damage that was known before the files were listed; a newer mark may be of a later fault.
   */
  private List<Damage> marks = List.of();

  /** Whether the present file has shown a flaw, which the {@link Rereader} has to judge. */
  private boolean suspected;

  /**
   * The outcome of a step.
   *
   * @param finished the file that it has finished, or null
   * @param waits whether it waits for the verdict on a file
   */
  record Progress(long bytes, ScrubPass.FileName finished, boolean isDamaged, boolean waits) {
    static final Progress NONE = new Progress(0, null, false);
    static final Progress WAITING = new Progress(0, null, false, true);

    Progress(long bytes, ScrubPass.FileName finished, boolean isDamaged) {
      this(bytes, finished, isDamaged, false);
    }
  }

  /**
   * A walk over some files.
   *
   * @param reached the file after which it begins; null for the beginning
   */
  FileWalk(NodeFiles files, ScrubPass.FileName reached, Predicate<ScrubPass.FileName> wanted) {
    this.files = files;
    this.damage = files.data().damage();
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
    boolean isListed = listing != null && files.ifCurrent(listing, () -> {});
    if (!isListed && !list(kind)) {
      return Optional.empty();
    }
    Map.Entry<String, FileCheck> next = listing.checks().higherEntry(after);
    if (next == null) {
      kindAt++;
      after = "";
      listing = null;
      return Optional.of(Progress.NONE);
    }
    ScrubPass.FileName file = new ScrubPass.FileName(kind, next.getKey());
    if (suspected) {
      return Optional.of(awaitVerdict(file));
    }
    open = next.getValue();
    return Optional.of(read(file));
  }

  private boolean list(Damage.Kind kind) throws IOException {
    rewind();
    marks =
        damage.all().stream()
            .filter(each -> each.kind() == kind && !each.file().isEmpty() && !files.areLost(kind))
            .toList();
    listing = files.list(kind).orElse(null);
    if (listing == null) {
      return false;
    }
    if (kind == Damage.Kind.STORE || kind == Damage.Kind.LOCAL_STORE) {
      clearMarks(name -> !listing.checks().containsKey(name));
    }
    listing.checks().keySet().removeIf(name -> !wanted.test(new ScrubPass.FileName(kind, name)));
    return true;
  }

  private Progress read(ScrubPass.FileName file) throws IOException {
    FileCheck.Step step = open.step();
    if (!step.isLast()) {
      return new Progress(step.bytes(), null, false);
    }
    closeFile();
    if (step.flaw().isEmpty()) {
      clearMarks(file.name()::equals);
      return finish(file, step.bytes(), false);
    }
    boolean isNeeded = files.needs(file.kind(), file.name());
    String reason = step.flaw().get().reason();
    Runnable suspect = () -> damage.suspect(file.kind(), file.name(), Damage.Notice.SCRUB, reason);
    if (!files.ifCurrent(listing, isNeeded ? suspect : () -> {})) {
      // the next step lists the files anew
      return new Progress(step.bytes(), null, false);
    }
    suspected = isNeeded;
    return isNeeded ? new Progress(step.bytes(), null, false) : finish(file, step.bytes(), false);
  }

  private Progress awaitVerdict(ScrubPass.FileName file) {
    if (damage.isSuspected(file.kind(), file.name())) {
      return Progress.WAITING;
    }
    if (damage.isDamaged(file.kind(), file.name())) {
      suspected = false;
      return finish(file, 0, true);
    }
    // the error has passed, or the file has been mended
    rewind();
    return Progress.NONE;
  }

  private Progress finish(ScrubPass.FileName file, long bytes, boolean isDamaged) {
    after = file.name();
    listing.checks().remove(after);
    return new Progress(bytes, file, isDamaged);
  }

  private void clearMarks(Predicate<String> ofFiles) {
    List<Damage> refuted = marks.stream().filter(each -> ofFiles.test(each.file())).toList();
    if (!refuted.isEmpty()) {
      var unused = files.ifCurrent(listing, () -> refuted.forEach(damage::clear));
    }
  }

  /** Goes back to the beginning of the present file, and holds nothing until the next step. */
  void rewind() {
    listing = null;
    suspected = false;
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
