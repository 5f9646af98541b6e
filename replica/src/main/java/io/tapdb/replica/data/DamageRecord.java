// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.LogDisk;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The damage that a node has found in its own files since it started. A file that has failed a read
 * is only a <em>suspect</em>; it counts as damaged once reading it again has confirmed that.
 * Thread-safe.
 */
public final class DamageRecord {
  /** For so long a disk may refuse reads, as network storage does when it stalls. */
  public static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final int LOG_FOUND = 7310900;
  private static final int LOG_SUSPECTED = 7310901;
  private static final int LOG_PASSED = 7310902;

  /** A failing disk may damage every file; more names than these tell nothing new. */
  static final int MAX_FILES_OF_A_KIND = 32;

  private final NodeLog log;
  private final NodeClock clock;
  private final List<Damage> known = new ArrayList<>();
  private final List<Damage> suspects = new ArrayList<>();
  private final List<Consumer<Damage>> listeners = new ArrayList<>();
  private final List<Consumer<Damage>> suspicious = new CopyOnWriteArrayList<>();

  public DamageRecord(NodeLog log, NodeClock clock) {
    this.log = log;
    this.clock = clock;
  }

  /** Records confirmed damage, logs it and tells the listeners, unless it is known already. */
  public void found(Damage.Kind kind, String file, Damage.Notice noticedBy, String reason) {
    found(new Damage(kind, file, noticedBy, reason, clock.millis()));
  }

  /** The same for damage that has been described. */
  public void found(Damage damage) {
    List<Consumer<Damage>> told;
    synchronized (this) {
      if (covers(known, damage.kind(), damage.file())) {
        return;
      }
      known.add(damage);
      told = List.copyOf(listeners);
    }
    log.error(NodeLog.Component.STORAGE, LOG_FOUND, "Found a damaged file", damage.describe());
    told.forEach(listener -> listener.accept(damage));
  }

  private static boolean covers(List<Damage> files, Damage.Kind kind, String file) {
    List<String> names =
        files.stream().filter(each -> each.kind() == kind).map(Damage::file).toList();
    return names.contains(file) || names.size() >= MAX_FILES_OF_A_KIND;
  }

  /** Records a file that has failed a read, unless it is suspected or damaged already. */
  public void suspect(Damage.Kind kind, String file, Damage.Notice noticedBy, String reason) {
    Damage suspect = new Damage(kind, file, noticedBy, reason, clock.millis());
    synchronized (this) {
      if (isDamaged(kind, file) || isSuspected(kind, file)) {
        return;
      }
      suspects.add(suspect);
    }
    log.warn(
        NodeLog.Component.STORAGE,
        LOG_SUSPECTED,
        "A read of a file has failed; the file is read again",
        suspect.describe());
    suspicious.forEach(listener -> listener.accept(suspect));
  }

  /** Records the file whose read has caused a failure; false if that has another cause. */
  public boolean met(Throwable failure, Damage.Notice noticedBy) {
    DamageCause cause = DamageCause.in(failure);
    if (cause != null && cause.isContradiction()) {
      found(cause.kind(), cause.file(), noticedBy, cause.reason());
    } else if (cause != null) {
      suspect(cause.kind(), cause.file(), noticedBy, cause.reason());
    }
    return cause != null;
  }

  /** Records the file that a validation could not read, if the store has named one. */
  public void foundByValidation(Namespace namespace, DamagedDataException unreadable) {
    Damage.Kind kind = namespace.isLocal() ? Damage.Kind.LOCAL_STORE : Damage.Kind.STORE;
    if (!unreadable.file().isEmpty()) {
      suspect(kind, unreadable.file(), Damage.Notice.VALIDATE, unreadable.getMessage());
    }
  }

  /** Ends a suspicion with the damage that has confirmed it. */
  public void confirm(Damage suspect, Damage damage) {
    // in this order, so that the file never seems intact
    found(damage);
    synchronized (this) {
      suspects.remove(suspect);
    }
  }

  /** Ends a suspicion, or clears the mark of damage, because reading again has found no fault. */
  public void clear(Damage refuted) {
    synchronized (this) {
      if (!suspects.remove(refuted) && !known.remove(refuted)) {
        return;
      }
    }
    log.info(
        NodeLog.Component.STORAGE,
        LOG_PASSED,
        "A read error has passed: the file is intact, or no longer needed",
        refuted.describe());
  }

  /** The files that wait to be read again, the oldest first. */
  public synchronized List<Damage> suspects() {
    return List.copyOf(suspects);
  }

  /**
   * Adds a listener for new suspects. It runs on the thread that has failed, and must not block.
   */
  public void onSuspect(Consumer<Damage> listener) {
    suspicious.add(listener);
  }

  /** Whether that file waits to be read again, or more do than are listed. */
  public synchronized boolean isSuspected(Damage.Kind kind, String file) {
    return covers(suspects, kind, file);
  }

  /** Whether that file is damaged, or more are than are listed; without a name, whether any is. */
  public synchronized boolean isDamaged(Damage.Kind kind, String file) {
    return file.isEmpty() ? has(kind) : covers(known, kind, file);
  }

  /** What is known about the file whose read has caused a failure. */
  public synchronized Verdict verdictOn(Throwable failure) {
    DamageCause cause = DamageCause.in(failure);
    if (isDamaged(cause.kind(), cause.file())) {
      return Verdict.DAMAGED;
    }
    return isSuspected(cause.kind(), cause.file()) && !DiskErrors.isOfMedium(cause.reason())
        ? Verdict.IMMINENT
        : Verdict.UNCONFIRMED;
  }

  /** What has become of a failed read. */
  public enum Verdict {
    DAMAGED,
    /** The bytes were wrong, and the next reading decides. */
    IMMINENT,
    /** The error has passed, or still may. */
    UNCONFIRMED
  }

  /** Writes the section {@code damage} of {@code serverStatus}. */
  public void status(DocWriter into) {
    List<Doc> files = describe(all());
    into.put("count", files.size())
        .putDocs("files", files)
        .putDocs("suspects", describe(suspects()));
  }

  private static List<Doc> describe(List<Damage> files) {
    return files.stream().map(each -> each.describe().build()).toList();
  }

  /** Whether damage of that kind is known. */
  public synchronized boolean has(Damage.Kind kind) {
    return known.stream().anyMatch(each -> each.kind() == kind);
  }

  /** Forgets the damage in segments that the oplog has dropped. */
  void forgetDropped(LogDisk disk) throws IOException {
    if (has(Damage.Kind.OPLOG)) {
      List<String> files = disk.list();
      // one that is missing among the others is damage in itself
      String oldest =
          files.stream().filter(name -> name.endsWith(".log")).sorted().findFirst().orElse("");
      forget(
          each ->
              each.kind() == Damage.Kind.OPLOG
                  && each.file().endsWith(".log")
                  && each.file().compareTo(oldest) < 0);
    }
  }

  /** The confirmed damage, the oldest first. */
  public synchronized List<Damage> all() {
    return List.copyOf(known);
  }

  /**
   * Adds a listener, which is first told what is known. It runs on the thread that has found the
   * damage, and must not block.
   */
  public void listen(Consumer<Damage> listener) {
    List<Damage> earlier;
    synchronized (this) {
      listeners.add(listener);
      earlier = List.copyOf(known);
    }
    earlier.forEach(listener);
  }

  /** Forgets the damage of files that have been replaced or deleted. */
  public synchronized void forget(Predicate<Damage> mended) {
    known.removeIf(mended);
  }

  /** Forgets the suspects, whose files a copy has replaced. */
  synchronized void forgetSuspects() {
    suspects.clear();
  }
}
