// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.oplog.LogDisk;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The damage that a node has found in its own files since it started. Thread-safe. */
public final class DamageRecord {
  private static final int LOG_FOUND = 7310900;

  /** A failing disk may damage every file; more names than these tell nothing new. */
  static final int MAX_FILES_OF_A_KIND = 32;

  private final NodeLog log;
  private final NodeClock clock;
  private final List<Damage> known = new ArrayList<>();
  private final List<Consumer<Damage>> listeners = new ArrayList<>();

  public DamageRecord(NodeLog log, NodeClock clock) {
    this.log = log;
    this.clock = clock;
  }

  /** Records a damaged file, logs it and tells the listeners, unless it is known already. */
  public void found(Damage.Kind kind, String file, Damage.Notice noticedBy, String reason) {
    found(new Damage(kind, file, noticedBy, reason, clock.millis()));
  }

  /** The same for damage that has been described. */
  public void found(Damage damage) {
    List<Consumer<Damage>> told;
    synchronized (this) {
      List<String> files =
          known.stream().filter(each -> each.kind() == damage.kind()).map(Damage::file).toList();
      if (files.contains(damage.file()) || files.size() >= MAX_FILES_OF_A_KIND) {
        return;
      }
      known.add(damage);
      told = List.copyOf(listeners);
    }
    log.error(NodeLog.Component.STORAGE, LOG_FOUND, "Found a damaged file", damage.describe());
    told.forEach(listener -> listener.accept(damage));
  }

  /** Records the file that a validation could not read, if the store has named one. */
  public void foundByValidation(Namespace namespace, DamagedDataException unreadable) {
    Damage.Kind kind = namespace.isLocal() ? Damage.Kind.LOCAL_STORE : Damage.Kind.STORE;
    if (!unreadable.file().isEmpty()) {
      found(kind, unreadable.file(), Damage.Notice.VALIDATE, unreadable.getMessage());
    }
  }

  /** Writes the section {@code damage} of {@code serverStatus}. */
  public void status(DocWriter into) {
    List<Doc> files = all().stream().map(each -> each.describe().build()).toList();
    into.put("count", files.size()).putDocs("files", files);
  }

  /** Records the damage that has caused a failure; false if it has another cause. */
  public boolean met(Throwable failure, Damage.Notice noticedBy) {
    DamageCause cause = DamageCause.in(failure);
    if (cause != null) {
      found(cause.kind(), cause.file(), noticedBy, cause.reason());
    }
    return cause != null;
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

  /** What is known, the oldest first. */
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
}
