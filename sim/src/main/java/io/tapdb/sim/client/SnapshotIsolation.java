// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.sim.invariant.DocumentHistory;
import io.tapdb.sim.invariant.DocumentHistory.Seen;
import io.tapdb.sim.invariant.LoggedChange;
import io.tapdb.sim.invariant.LoggedEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What transactions and reads of several documents have seen, compared with the committed log:
 *
 * <ul>
 *   <li>One state of the log explains all reads of a transaction, and it is not older than what its
 *       session knew.
 *   <li>Nobody has changed what the transaction writes between that state and its commit (the first
 *       updater wins).
 *   <li>A committed transaction is one entry with all its writes; others are in no entry.
 *   <li>No read outside shows a part of a transaction, or anything before its commit.
 * </ul>
 */
public final class SnapshotIsolation {
  private final DocumentHistory log;

  /** Written by transactions that did not ask to commit. */
  private final Set<Long> hidden = new HashSet<>();

  /** Documents that open transactions have changed. */
  private final Set<String> held = new HashSet<>();

  private final List<SeenTransaction> ended = new ArrayList<>();
  private final List<List<Seen>> batches = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  /** Compares with this log. */
  public SnapshotIsolation(DocumentHistory log) {
    this.log = log;
  }

  /** The violations found so far. */
  public List<String> problems() {
    return problems;
  }

  void problem(String what) {
    problems.add(what);
  }

  /**
   * A transaction begins.
   *
   * @param known the last timestamp that its first statement asks for, or 0
   */
  SeenTransaction begin(String name, long known) {
    return new SeenTransaction(name, log.sizeAt(known), log.size());
  }

  /** A transaction sends a value that nobody else may see yet. */
  void sends(long value) {
    hidden.add(value);
  }

  /** A transaction has changed a document, so other writes wait until it ends. */
  void holds(String document) {
    held.add(document);
  }

  /** Whether an open transaction has changed the document. */
  boolean isHeld(String document) {
    return held.contains(document);
  }

  /** A transaction asks to commit. */
  void commits(SeenTransaction transaction) {
    held.removeAll(transaction.writes().keySet());
    transaction.writes().values().forEach(hidden::removeAll);
  }

  /** A transaction did not commit. */
  void ended(SeenTransaction transaction) {
    ended.add(transaction);
    held.removeAll(transaction.writes().keySet());
    problems.addAll(transaction.problems());
  }

  /** A transaction was committed by a majority. */
  void committed(SeenTransaction transaction) {
    problems.addAll(transaction.problems());
    List<LoggedEntry> entries = log.entriesOf(transaction.name());
    if (entries.size() != (transaction.isLogged() ? 1 : 0)) {
      problem(transaction + " was committed and is in " + entries.size() + " entries");
    } else if (!transaction.isLogged()) {
      checkState(transaction, log.size());
    } else {
      Map<String, List<Long>> logged = writesIn(entries.getFirst());
      if (!logged.equals(transaction.writes())) {
        problem(transaction + " was logged with " + logged);
      }
      checkState(transaction, log.sizeBefore(transaction.name()));
    }
  }

  /**
   * Checks that it has read one state, and that what it writes was still the same at its commit.
   *
   * @param end the number of entries before its commit
   */
  private void checkState(SeenTransaction transaction, int end) {
    int oldest = transaction.oldestState();
    int state = log.newestState(transaction.reads(), oldest, end);
    if (state == DocumentHistory.NONE) {
      problem(transaction + " did not read one state between entries " + oldest + " and " + end);
      return;
    }
    for (String document : transaction.writes().keySet()) {
      // what was inserted and deleted again meanwhile is no conflict
      if (log.valueAfter(state, document) != log.valueAfter(end, document)) {
        problem(transaction + " has overwritten a newer change of " + document);
      }
    }
  }

  private static Map<String, List<Long>> writesIn(LoggedEntry entry) {
    Map<String, List<Long>> writes = new LinkedHashMap<>();
    for (LoggedChange change : entry.changes()) {
      if (!change.id().isEmpty()) {
        writes
            .computeIfAbsent(
                DocumentHistory.document(change.collection(), change.id()),
                any -> new ArrayList<>())
            .addAll(change.removes() ? List.of(DocumentHistory.ABSENT) : change.values());
      }
    }
    return writes;
  }

  /**
   * A read outside of transactions has shown these documents in one batch.
   *
   * @param majority whether it was a read of committed data
   */
  void shown(List<Seen> batch, boolean majority) {
    for (Seen seen : batch) {
      if (hidden.contains(seen.value())) {
        problem("a read has shown " + seen + ", which was never committed");
      }
    }
    if (!majority) {
      batches.add(batch);
    } else if (log.newestState(batch, 0, log.size()) == DocumentHistory.NONE) {
      problem("a read at majority has shown " + batch + ", which were never there together");
    }
  }

  /** Checks what only the end of the run can show. */
  public List<String> check() {
    List<String> found = new ArrayList<>(problems);
    for (SeenTransaction each : ended) {
      if (!log.entriesOf(each.name()).isEmpty()) {
        found.add(each + " did not commit and is in the log");
      }
      if (!isOneState(each.reads())) {
        found.add(each + " has read a part of another one");
      }
    }
    for (List<Seen> batch : batches) {
      if (!isOneState(batch)) {
        found.add("a read has shown " + batch + ", which were never there together");
      }
    }
    return found;
  }

  /**
   * Whether the documents were read at one moment. Those changed by entries that were rolled back
   * are left out: the others are as in the last state that was committed.
   */
  private boolean isOneState(List<Seen> batch) {
    List<Seen> committed = batch.stream().filter(seen -> log.has(seen.value())).toList();
    return log.newestState(committed, 0, log.size()) != DocumentHistory.NONE;
  }
}
