// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.invariant;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.oplog.OplogDamagedException;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * All oplogs as seen from outside: every entry that was ever durable on some member, which members
 * have it, and the order of commits.
 *
 * <p>As an invariant: an entry is the same on all members, byte for byte, and follows the same
 * entry everywhere, so members that share an entry share all before it (log matching).
 */
public final class LogMatching implements Invariant {
  /**
   * An entry that was durable on some member.
   *
   * @param before the entry it follows, or null if that is not known
   */
  private record Entry(OpTime before, Doc bytes, LoggedEntry logged) {}

  private final Coverage coverage;
  private final Map<OpTime, Entry> known = new HashMap<>();
  private final List<Copy> copies = new ArrayList<>();
  private final List<OpTime> committed = new ArrayList<>();
  private final Map<OpTime, Integer> commitOrder = new HashMap<>();

  /** For each committed entry, the term of the commit point that first covered it. */
  private final Map<OpTime, Long> commitTerms = new HashMap<>();

  private final Map<Long, Integer> committedValues = new HashMap<>();
  private final DocumentHistory documents = new DocumentHistory();
  private final List<BiConsumer<OpTime, Doc>> onCommit = new ArrayList<>();

  /** Counts rollbacks in this coverage. */
  public LogMatching(Coverage coverage) {
    this.coverage = coverage;
  }

  /** The durable entries of one member's log, as far as they were read. */
  static final class Copy {
    private final List<OpTime> entries = new ArrayList<>();

    /** The term the member was in when the entry became durable there. */
    private final Map<OpTime, Long> terms = new HashMap<>();

    /** The same for the entries on disks that it has lost, whose reports may still be counted. */
    private final Map<OpTime, Long> lost = new HashMap<>();

    private final List<LoggedEntry> cut = new ArrayList<>();
    private Oplog log;

    OpTime last() {
      return entries.isEmpty() ? OpTime.NULL : entries.getLast();
    }

    /** The changes of entries truncated since the last call, in order. */
    List<LoggedChange> takeCut() {
      if (cut.isEmpty()) {
        return List.of();
      }
      List<LoggedChange> taken = cut.stream().flatMap(entry -> entry.changes().stream()).toList();
      cut.clear();
      return taken;
    }

    boolean holds(OpTime entry) {
      return Collections.binarySearch(entries, entry) >= 0;
    }

    /**
     * Whether the entry became durable there while the member was in that term or an earlier one.
     */
    boolean heldInTerm(OpTime entry, long term) {
      return lost.getOrDefault(entry, Long.MAX_VALUE) <= term
          || (covers(entry) && terms.getOrDefault(entry, 0L) <= term);
    }

    /**
     * Whether the member has the entry, or its log starts after the entry because of an initial
     * sync.
     */
    boolean covers(OpTime entry) {
      return holds(entry) || (!entries.isEmpty() && entries.getFirst().isAfter(entry));
    }
  }

  Copy copy(int place) {
    while (copies.size() <= place) {
      copies.add(new Copy());
    }
    return copies.get(place);
  }

  @Override
  public List<String> after(SimMember member) throws IOException {
    Copy copy = copy(member.place());
    Oplog log = member.log();
    OpTime durable = log.durable();
    if (member.hasLostLog() || (copy.log == log && copy.last().equals(durable))) {
      return List.of();
    }
    List<String> problems = new ArrayList<>();
    if (copy.log != log || copy.last().isAfter(durable)) {
      reread(member, copy, problems);
    }
    read(member, copy, problems);
    return problems;
  }

  /** Reads a log that was opened again, and may have been truncated. */
  private void reread(SimMember member, Copy copy, List<String> problems) throws IOException {
    List<OpTime> before = List.copyOf(copy.entries);
    copy.entries.clear();
    copy.log = member.log();
    read(member, copy, problems);
    if (member.view().state() == MemberState.STARTUP2
        || !member.node().data().isComplete()
        || member.node().data().damageState().durabilityFloor().isAfter(member.log().last())) {
      return; // a restarted initial sync
    }
    for (OpTime entry : before) {
      if (!copy.covers(entry) && known.containsKey(entry)) {
        cut(copy, known.get(entry).logged());
        if (hadToKeep(entry, before.getLast())) {
          problems.add(member + " has truncated " + entry + ", which is committed");
        }
      }
    }
    if (!copy.cut.isEmpty()) {
      coverage.count(Coverage.Event.ROLLBACK);
    }
  }

  /**
   * Whether a member whose log ended there must never lose the entry. As in Raft, an entry of an
   * earlier term is committed by the members that have one of the committing term. Any other member
   * may still give it up for the log of a former primary, and gets it back later.
   */
  private boolean hadToKeep(OpTime entry, OpTime last) {
    Long term = commitTerms.get(entry);
    return term != null && last.term() >= term;
  }

  private void cut(Copy copy, LoggedEntry entry) {
    copy.cut.add(entry);
    if (!entry.transaction().isEmpty()) {
      coverage.count(Coverage.Event.TRANSACTION_ROLLED_BACK);
    }
  }

  private void read(SimMember member, Copy copy, List<String> problems) throws IOException {
    try {
      read(member, copy.last(), copy, problems);
    } catch (OplogDamagedException damaged) {
      if (!member.wasLogDamaged()) {
        throw damaged;
      }
      // as if the log began after the damage, which a start has passed over
      boolean hasReplayed = !member.node().data().damageState().isLost();
      OpTime from = hasReplayed ? member.flushed() : member.log().durable();
      copy.entries.clear();
      copy.entries.add(from);
      read(member, from, copy, problems);
    }
  }

  private void read(SimMember member, OpTime after, Copy copy, List<String> problems)
      throws IOException {
    OpTime durable = member.log().durable();
    OplogCursor cursor = member.log().after(after);
    while (!copy.last().equals(durable) && cursor.next()) {
      OpTime at = cursor.opTime();
      OpTime before = copy.last();
      boolean first = copy.entries.isEmpty() && !member.log().hasFullHistory();
      note(member, at, first ? null : before, cursor.entry(), problems);
      copy.entries.add(at);
      copy.terms.putIfAbsent(at, member.view().term());
    }
  }

  private void note(
      SimMember member, OpTime at, OpTime before, byte[] bytes, List<String> problems) {
    Doc document = new Doc(bytes);
    Entry entry = known.get(at);
    if (entry == null) {
      known.put(at, new Entry(before, document, LoggedEntry.in(bytes)));
      return;
    }
    if (!entry.bytes().sameBytes(document)) {
      problems.add(member + " holds another entry " + at + " than others do");
    }
    if (entry.before() == null) {
      known.put(at, new Entry(before, document, entry.logged()));
    } else if (before != null && !entry.before().equals(before)) {
      problems.add(
          "entry "
              + at
              + " follows "
              + before
              + " on "
              + member
              + " and elsewhere "
              + entry.before());
    }
  }

  /** Gives the listener every entry that is committed from now on, in order. */
  public void onCommit(BiConsumer<OpTime, Doc> listener) {
    onCommit.add(listener);
  }

  /** The newest committed entry. */
  public OpTime lastCommitted() {
    return committed.isEmpty() ? OpTime.NULL : committed.getLast();
  }

  /** The newest committed entry before that one, or {@link OpTime#NULL}. */
  public OpTime committedBefore(OpTime entry) {
    int found = Collections.binarySearch(committed, entry);
    int next = found < 0 ? -found - 1 : found;
    return next == 0 ? OpTime.NULL : committed.get(next - 1);
  }

  /** The committed entries, oldest first. */
  public List<Doc> committedEntries() {
    return committed.stream().map(entry -> known.get(entry).bytes()).toList();
  }

  /** Whether the log of the member at that place holds every committed entry. */
  public boolean holdsAllCommitted(int place) {
    return copy(place).covers(lastCommitted());
  }

  public boolean isCommitted(OpTime entry) {
    return commitOrder.containsKey(entry) || entry.equals(OpTime.NULL);
  }

  /** The position of the newest committed entry that wrote the value, or -1. */
  public int committedPlace(long value) {
    return committedValues.getOrDefault(value, -1);
  }

  /** The states of documents after each committed entry. */
  public DocumentHistory documents() {
    return documents;
  }

  /** The number of committed entries. */
  public int committedCount() {
    return committed.size();
  }

  /**
   * Records that everything up to that entry is committed.
   *
   * @return what is wrong with that, or null
   */
  String commit(OpTime upTo) {
    Deque<OpTime> fresh = new ArrayDeque<>();
    OpTime at = upTo;
    while (!at.equals(lastCommitted())) {
      Entry entry = known.get(at);
      if (entry == null) {
        return at + " is committed and durable nowhere";
      }
      if (at.compareTo(lastCommitted()) < 0) {
        return upTo + " is committed without " + lastCommitted() + ", which was before";
      }
      fresh.push(at);
      if (entry.before() == null) {
        break;
      }
      at = entry.before();
    }
    for (OpTime each : fresh) {
      LoggedEntry logged = known.get(each).logged();
      for (LoggedChange change : logged.changes()) {
        change.values().forEach(value -> committedValues.put(value, committed.size()));
      }
      documents.add(each, logged);
      commitOrder.put(each, committed.size());
      commitTerms.put(each, upTo.term());
      committed.add(each);
      onCommit.forEach(listener -> listener.accept(each, known.get(each).bytes()));
    }
    return null;
  }

  @Override
  public void wiped(SimMember member) {
    Copy copy = copy(member.place());
    copy.entries.forEach(entry -> copy.lost.putIfAbsent(entry, copy.terms.getOrDefault(entry, 0L)));
    copy.entries.clear();
    copy.terms.clear();
    copy.cut.clear();
    copy.log = null;
  }
}
