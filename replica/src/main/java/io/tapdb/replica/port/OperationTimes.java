// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.Wait;
import io.tapdb.document.bson.DocWriter;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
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

  /** The waits that can be part of several phases. */
  private static final Set<Wait> OBSTACLES =
      EnumSet.of(Wait.TRANSACTION, Wait.CONFLICT, Wait.MEMBERS, Wait.CLUSTER_TIME);

  /** The duration of each phase, followed by the end time of the last one. */
  private final AtomicLongArray nanos = new AtomicLongArray(PARTS.length + 1);

  private volatile Wait awaited = Wait.NOTHING;

  /** What has held up the present phase, even if that wait is over. */
  private Wait obstacle = Wait.NOTHING;

  /** The same for the phases that have ended; null while none was held up. */
  private Wait @Nullable [] obstacles;

  OperationTimes(long beganNanos) {
    nanos.setPlain(PARTS.length, beganNanos);
  }

  void ended(Part part, long nowNanos) {
    long since = nanos.getOpaque(PARTS.length);
    nanos.setOpaque(part.place, nanos.getOpaque(part.place) + nowNanos - since);
    nanos.setOpaque(PARTS.length, nowNanos);
    if (obstacle != Wait.NOTHING && part != Part.REPLICATION) {
      if (obstacles == null) {
        obstacles = new Wait[PARTS.length];
        Arrays.fill(obstacles, Wait.NOTHING);
      }
      obstacles[part.place] = obstacle;
    }
    obstacle = Wait.NOTHING;
    waitsFor(Wait.NOTHING);
  }

  void waitsFor(Wait what) {
    // most reads never wait, and so never pay for a volatile write
    if (awaited != what) {
      obstacle = OBSTACLES.contains(what) ? what : obstacle;
      awaited = what;
    }
  }

  /** What the operation is waiting for; any thread may ask. */
  Wait awaited() {
    return awaited;
  }

  /** The wait for other writes or other members that has held up the present phase, if any. */
  public Wait obstacle() {
    return obstacle;
  }

  /** The same for a phase that has ended, other than that of the write concern. */
  public Wait obstacle(Part part) {
    return obstacles == null ? Wait.NOTHING : obstacles[part.place];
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
