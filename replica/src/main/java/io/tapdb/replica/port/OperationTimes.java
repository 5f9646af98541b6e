// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.Wait;
import io.tapdb.document.bson.DocWriter;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Where the time of one operation was spent: consecutive phases, some of which may repeat. Only one
 * thread at a time works on an operation.
 */
public final class OperationTimes {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The phases of an operation. */
  public enum Part {
    /** Waiting for a thread. */
    QUEUE(0, "queueMillis"),
    /** Waiting for a flow control ticket. */
    TICKET(1, "ticketMillis"),
    /** Finding documents and planning the write; for a read, all of its work. */
    PLAN(2, "planMillis"),
    /** Waiting for its turn in the commit lane, and committing. */
    COMMIT(3, "commitMillis"),
    /** Waiting until it is durable on this member. */
    DURABLE(4, "durableMillis"),
    /** Waiting until enough other members have it. */
    REPLICATION(5, "replicationMillis");

    private final int place;
    private final String field;

    Part(int place, String field) {
      this.place = place;
      this.field = field;
    }
  }

  private static final Part[] PARTS = Part.values();

  /** The duration of each phase, followed by the end time of the last one. */
  private final AtomicLongArray nanos = new AtomicLongArray(PARTS.length + 1);

  private volatile Wait awaited = Wait.NOTHING;

  /** Whether another write has held up the present phase, even if that wait is over. */
  private boolean isInConflict;

  /** The same for the phases that have ended, a bit for each. */
  private int conflicts;

  private long memberWaitBeganNanos;

  /** How long the present phase has waited for other members, without a wait that still lasts. */
  private long memberWaitNanos;

  /** The same for the phases that have ended; null while none has waited. */
  private long @Nullable [] memberWaits;

  OperationTimes(long beganNanos) {
    nanos.setPlain(PARTS.length, beganNanos);
  }

  void ended(Part part, long nowNanos) {
    long since = nanos.getOpaque(PARTS.length);
    nanos.setOpaque(part.place, nanos.getOpaque(part.place) + nowNanos - since);
    nanos.setOpaque(PARTS.length, nowNanos);
    long forMembers = presentMemberWait(nowNanos);
    if (forMembers > 0 && part != Part.REPLICATION) {
      if (memberWaits == null) {
        memberWaits = new long[PARTS.length];
      }
      memberWaits[part.place] += forMembers;
    }
    conflicts |= isInConflict ? 1 << part.place : 0;
    isInConflict = false;
    memberWaitNanos = 0;
    if (awaited != Wait.NOTHING) {
      awaited = Wait.NOTHING;
    }
  }

  void waitsFor(Wait what, NodeClock clock) {
    // most reads never wait, and so never pay for a volatile write
    if (awaited != what) {
      if (isForMembers(awaited) || isForMembers(what)) {
        long now = clock.nanos();
        memberWaitNanos = presentMemberWait(now);
        memberWaitBeganNanos = now;
      }
      isInConflict |= what == Wait.TRANSACTION || what == Wait.CONFLICT;
      awaited = what;
    }
  }

  private static boolean isForMembers(Wait wait) {
    return wait == Wait.MEMBERS || wait == Wait.CLUSTER_TIME;
  }

  /** What the operation is waiting for; any thread may ask. */
  Wait awaited() {
    return awaited;
  }

  /** Whether another write has held up the present phase. */
  public boolean isInConflict() {
    return isInConflict;
  }

  /** The same for a phase that has ended. */
  public boolean wasInConflict(Part part) {
    return (conflicts & (1 << part.place)) != 0;
  }

  /** How much of the present phase was spent waiting for other members. */
  public long presentMemberWait(long nowNanos) {
    return memberWaitNanos + (isForMembers(awaited) ? nowNanos - memberWaitBeganNanos : 0);
  }

  /** The same for a phase that has ended, other than that of the write concern. */
  public long memberWait(Part part) {
    return memberWaits == null ? 0 : memberWaits[part.place];
  }

  /** When the last phase ended. */
  public long lastEndNanos() {
    return nanos.getOpaque(PARTS.length);
  }

  /** The duration of a phase. */
  public long nanos(Part part) {
    return nanos.getOpaque(part.place);
  }

  /** Writes the phases that took a millisecond or more. */
  public void write(DocWriter into) {
    for (Part part : PARTS) {
      long millis = nanos(part) / NANOS_PER_MILLI;
      if (millis > 0) {
        into.put(part.field, millis);
      }
    }
  }
}
