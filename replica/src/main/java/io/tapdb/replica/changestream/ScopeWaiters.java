// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Namespace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The streams that wait for a change, by their scopes. Guarded by the lock of the {@link
 * OplogTail}.
 */
final class ScopeWaiters {
  /**
   * How much of a scope's changes is tested for its streams in one round. If there is more, they
   * are called and test it themselves, so that they do not delay the streams of other scopes.
   */
  private static final int MAX_TESTED_BYTES = 32 << 10;

  private final Map<StreamScope, Set<Waiter>> waiting = new HashMap<>();
  private final Map<StreamScope, Integer> testedBytes = new HashMap<>();
  private final List<Runnable> due = new ArrayList<>();

  /** Someone who waits for changes in a scope. */
  static final class Waiter {
    private final StreamScope scope;
    private final Predicate<Change> wanted;
    private final Runnable callback;

    /** Once it is called: the last entry before the one that it is called for. */
    private long quiet;

    private Waiter(StreamScope scope, Predicate<Change> wanted, Runnable callback) {
      this.scope = scope;
      this.wanted = wanted;
      this.callback = callback;
    }
  }

  Waiter add(StreamScope scope, Predicate<Change> wanted, Runnable callback) {
    Waiter waiter = new Waiter(scope, wanted, callback);
    waiting.computeIfAbsent(scope, any -> new LinkedHashSet<>()).add(waiter);
    return waiter;
  }

  /**
   * Removes a waiter, and returns up to which entry there was nothing for it.
   *
   * @param last the newest entry that was offered
   */
  long remove(Waiter waiter, long last) {
    Set<Waiter> all = waiting.get(waiter.scope);
    if (all == null || !all.remove(waiter)) {
      return waiter.quiet;
    }
    if (all.isEmpty()) {
      waiting.remove(waiter.scope);
    }
    return last;
  }

  /**
   * Has those called who want a change of this entry.
   *
   * @param before the timestamp of the entry before it
   */
  void offer(StableEntry entry, long before) {
    if (waiting.isEmpty()) {
      return;
    }
    Changes changes = entry.changes();
    for (Change change = changes.next(); change != null; change = changes.next()) {
      offerAt(change.namespace(), change, before);
      if (change.target() != null) {
        offerAt(change.target(), change, before);
      }
    }
  }

  private void offerAt(Namespace changed, Change change, long before) {
    offerIn(new StreamScope(changed.database(), changed.collection()), change, before);
    offerIn(new StreamScope(changed.database(), null), change, before);
    offerIn(StreamScope.ALL, change, before);
  }

  private void offerIn(StreamScope scope, Change change, long before) {
    Set<Waiter> all = waiting.get(scope);
    if (all == null) {
      return;
    }
    boolean tests = testedBytes.merge(scope, change.bytes(), Integer::sum) <= MAX_TESTED_BYTES;
    for (Iterator<Waiter> each = all.iterator(); each.hasNext(); ) {
      Waiter waiter = each.next();
      if (!tests || waiter.wanted.test(change)) {
        each.remove();
        call(waiter, before);
      }
    }
    if (all.isEmpty()) {
      waiting.remove(scope);
      testedBytes.remove(scope);
    }
  }

  /** Has all called, because entries after that timestamp will not be offered. */
  void callAll(long last) {
    waiting.values().forEach(all -> all.forEach(waiter -> call(waiter, last)));
    waiting.clear();
  }

  private void call(Waiter waiter, long quiet) {
    waiter.quiet = quiet;
    due.add(waiter.callback);
  }

  /** Ends a round; returns its callbacks, which are to run outside of the lock. */
  List<Runnable> endRound() {
    List<Runnable> called = List.copyOf(due);
    due.clear();
    testedBytes.clear();
    return called;
  }
}
