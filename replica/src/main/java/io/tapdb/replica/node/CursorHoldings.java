// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.engine.session.SessionId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Which client holds which cursors, and who pays when their memory is short: of the application
 * that holds the most, the connection that holds the most, with the cursor that it has used least
 * recently. Holdings are compared in coarse steps, and among equals the one pays that has been
 * quiet longest. So a leak is also found if each of its cursors came by a new connection. No method
 * walks the cursors of others. Thread-safe.
 */
final class CursorHoldings {
  private static final int STEPS_OF_LIMIT = 1024;

  /** An application, one of its connections, or all of them. */
  private final class Holder {
    final Map<Object, Holder> parts = new HashMap<>(2);
    final NavigableSet<Holder> payers = new TreeSet<>(firstToPay);

    /** Of a connection: its cursors in the order of their use, with their bytes. */
    final SequencedMap<Long, Long> cursors = new LinkedHashMap<>(2);

    long bytes;
    long lastChange;

    Holder part(Object key) {
      return parts.computeIfAbsent(key, absent -> new Holder());
    }

    void change(Object key, long difference) {
      Holder part = part(key);
      payers.remove(part);
      part.bytes += difference;
      part.lastChange = ++changes;
      if (part.parts.isEmpty() && part.cursors.isEmpty()) {
        parts.remove(key);
      } else {
        payers.add(part);
      }
    }

    /** The steps that a part would hold with more bytes. */
    long stepsWith(Object key, long more) {
      Holder part = parts.get(key);
      return steps(more + (part == null ? 0 : part.bytes));
    }
  }

  private final Comparator<Holder> firstToPay =
      Comparator.<Holder>comparingLong(holder -> -steps(holder.bytes))
          .thenComparingLong(holder -> holder.lastChange);
  private final Holder all = new Holder();
  private final Map<SessionId, Set<Long>> bySession = new HashMap<>();
  private final long stepBytes;
  private long changes;

  CursorHoldings(long limitBytes) {
    this.stepBytes = Math.max(1, limitBytes / STEPS_OF_LIMIT);
  }

  private long steps(long bytes) {
    return bytes / stepBytes;
  }

  /** Enters a new cursor, which holds nothing yet. */
  synchronized void add(CursorOpener opener, long id) {
    all.part(opener.application()).part(opener.socket()).cursors.put(id, 0L);
    change(opener, 0);
    if (opener.session() != null) {
      bySession.computeIfAbsent(opener.session(), session -> new HashSet<>(2)).add(id);
    }
  }

  /** Notes that a cursor was used, and what it holds now; nothing if it has been removed. */
  synchronized void used(CursorOpener opener, long id, long bytes) {
    Holder connection = holderOf(opener, id);
    if (connection != null) {
      change(opener, bytes - connection.cursors.putLast(id, bytes));
    }
  }

  synchronized void remove(CursorOpener opener, long id) {
    Holder connection = holderOf(opener, id);
    if (connection != null) {
      change(opener, -connection.cursors.remove(id));
      bySession.computeIfPresent(
          opener.session(), (session, ids) -> ids.remove(id) && ids.isEmpty() ? null : ids);
    }
  }

  private @Nullable Holder holderOf(CursorOpener opener, long id) {
    Holder application = all.parts.get(opener.application());
    Holder connection = application == null ? null : application.parts.get(opener.socket());
    return connection != null && connection.cursors.containsKey(id) ? connection : null;
  }

  private void change(CursorOpener opener, long difference) {
    all.part(opener.application()).change(opener.socket(), difference);
    all.change(opener.application(), difference);
  }

  /**
   * The id of the cursor that has to go, so that an entered one can have more bytes. Null if the
   * asker's own connection would then hold the most, and has to do without.
   */
  synchronized @Nullable Long payerFor(CursorOpener asker, long id, long more) {
    if (holderOf(asker, id) == null) {
      return null;
    }
    Holder application = all.payers.first();
    if (leads(all, asker.application(), more)) {
      application = all.part(asker.application());
      if (leads(application, asker.socket(), more)) {
        return null;
      }
    }
    long payer = application.payers.first().cursors.firstEntry().getKey();
    return payer == id ? null : payer;
  }

  /** Whether that part would hold the most, and more than next to nothing. */
  private boolean leads(Holder whole, Object key, long more) {
    return whole.stepsWith(key, more) >= Math.max(1, steps(whole.payers.first().bytes));
  }

  /** The ids of the cursors of a session. */
  synchronized List<Long> of(SessionId session) {
    return List.copyOf(bySession.getOrDefault(session, Set.of()));
  }

  /** The sessions that have cursors. */
  synchronized List<SessionId> sessions() {
    return List.copyOf(bySession.keySet());
  }
}
