// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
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
    Damage damage = new Damage(kind, file, noticedBy, reason, clock.millis());
    List<Consumer<Damage>> told;
    synchronized (this) {
      List<String> files =
          known.stream().filter(each -> each.kind() == kind).map(Damage::file).toList();
      if (files.contains(file) || files.size() >= MAX_FILES_OF_A_KIND) {
        return;
      }
      known.add(damage);
      told = List.copyOf(listeners);
    }
    log.error(NodeLog.Component.STORAGE, LOG_FOUND, "Found a damaged file", damage.describe());
    told.forEach(listener -> listener.accept(damage));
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
