// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import io.tapdb.document.Reservation;
import io.tapdb.document.WouldBlock;

/**
 * Decides when long work gives way to short requests (ADR 49). Work is long by the service that it
 * has attained, not by what its request looks like. It always gives way to newcomers on the
 * workers, and elsewhere only while there is {@link Demand}. No work starves.
 */
public final class AdmissionPolicy {
  private static final long MILLI = 1_000_000;

  /** For how long a short request counts as demand. */
  private static final long DEMAND_NANOS = 2000 * MILLI;

  private static final long LONG_NANOS = 2 * MILLI;

  /** Without demand, a query of a few milliseconds is spared the change of threads. */
  private static final long LONG_NANOS_WITHOUT_DEMAND = 10 * MILLI;

  /** About what a unit of a {@link io.tapdb.document.WorkMeter} takes. */
  private static final long NANOS_PER_UNIT = 4;

  /** Well below the time slice that the operating system would let a thread finish. */
  private static final long YIELD_NANOS = MILLI / 2;

  /** Long enough that switching threads costs about a hundredth. */
  private static final long TURN_NANOS = 5 * MILLI;

  /** When only long work runs, its throughput counts: a thread that wakes finds cold caches. */
  private static final long TURN_NANOS_WITHOUT_DEMAND = 40 * MILLI;

  /** A request that has lasted so long is a slow one, whatever share it has had of a processor. */
  private static final long SLOW_NANOS = 1000 * MILLI;

  /** One of so many turns goes to the work that has waited longest. */
  private static final int TURNS_PER_SENIOR = 4;

  /** New requests that wait so long for their first turn are a backlog. */
  private static final long BACKLOG_NANOS = 100 * MILLI;

  /** For so long, work that cannot afford a thread of its own may use one of the pool's. */
  private static final long UNPAID_NANOS = 100 * MILLI;

  /**
   * What work that takes turns is charged for its thread: the used part of the stack, the JVM's
   * structures, and the small buffers that no request pays for while it runs.
   */
  public static final int THREAD_BYTES = 160 << 10;

  private static final long LONG_WRITE_BYTES = 64 << 10;

  /** Of log entries, or of some 1,200 index keys: the lane and the disk take a few milliseconds. */
  private static final long PART_BYTES = 256 << 10;

  /** The queueing delay that long writes may add to the way to a majority's disks. */
  private static final long SYNC_TARGET_MILLIS = 10;

  /** A longer delay has another cause than long writes, and is left to flow control. */
  private static final long SYNC_LIMIT_MILLIS = 1000;

  /** Several times what a reply to a change stream and its next request take of a processor. */
  private static final long LINGER_NANOS_PER_STREAM = MILLI;

  private static final long MIN_LINGER_NANOS = 10 * MILLI;
  private static final long MAX_LINGER_NANOS = 100 * MILLI;

  /** What long writes leave of the oplog's room while its next segment is being prepared. */
  public static final long LOG_HEADROOM_BYTES = 2 << 20;

  private AdmissionPolicy() {}

  /** The demand, given the time since the last short request of each kind. */
  public static Demand demand(long nanosSinceRead, long nanosSinceWrite) {
    if (nanosSinceWrite < DEMAND_NANOS) {
      return Demand.WRITES;
    }
    return nanosSinceRead < DEMAND_NANOS ? Demand.READS : Demand.NONE;
  }

  /** Whether a request that has ended after so much metered work counts as demand. */
  public static boolean wasShort(int requestBytes, long work) {
    return requestBytes <= WouldBlock.SHORT_BYTES && serviceOfWork(work) < LONG_NANOS;
  }

  /** The nanoseconds of service that metered work stands for. */
  public static long serviceOfWork(long work) {
    return work * NANOS_PER_UNIT;
  }

  /**
   * The service between two checkpoints. They are at most a millisecond of work apart, so the rest
   * was a wait: for the collector, the disk or a processor.
   */
  public static long serviceOfInterval(long nanos) {
    return Math.min(nanos, MILLI);
  }

  /** Whether work needs one of the slots for long work, and leaves its place to a new request. */
  public static boolean takesTurns(Demand demand, long serviceNanos) {
    return serviceNanos >= (demand == Demand.NONE ? LONG_NANOS_WITHOUT_DEMAND : LONG_NANOS);
  }

  /** Whether at most a third of the requests' memory is taken. */
  public static boolean hasPlentyOfRoom(Reservation memory) {
    return memory.hasPartToSpare(3);
  }

  /**
   * Whether a read of a crowd gives up the thread that it has paid for. A burst is admitted before
   * it grows, so beyond half of the memory those leave that lose little, and newcomers find room.
   */
  public static boolean leavesCrowd(long serviceNanos, Reservation memory) {
    return serviceNanos < UNPAID_NANOS && !memory.hasPartToSpare(6);
  }

  /** How long work gets the memory for a thread of its own. */
  public enum Payment {
    /** Beyond all limits: so few long tasks are not why memory is short. */
    ANYWAY,
    /** If that leaves room for others. */
    SPARINGLY,
    NONE
  }

  /**
   * Work that can begin again needs plenty of room, and passes nobody who waits for that. So it
   * leaves memory to what has begun, and to work that would be lost.
   *
   * @param crowded whether more tasks pay than the pool usually has threads
   */
  public static Payment payment(
      boolean crowded, boolean canBeginAgain, boolean plentyOfRoom, boolean othersWait) {
    if (canBeginAgain && (othersWait || (crowded && !plentyOfRoom))) {
      return Payment.NONE;
    }
    return crowded ? Payment.SPARINGLY : Payment.ANYWAY;
  }

  /** Whether work has proved long, and is ended if it finds no memory for its thread. */
  public static boolean endsUnpaid(long serviceNanos) {
    return serviceNanos >= UNPAID_NANOS;
  }

  /**
   * Whether every second first turn goes to the newest request. A burst of reports then does not
   * delay whoever comes after it, and its own wait at most doubles.
   */
  public static boolean isBacklog(long longestWaitNanos) {
    return longestWaitNanos >= BACKLOG_NANOS;
  }

  /** Whether a thread that has computed for so long offers its processor to other threads. */
  public static boolean yieldsProcessor(Demand demand, long nanos) {
    return demand != Demand.NONE && nanos >= YIELD_NANOS;
  }

  /** Whether long work that has held a slot for so long queues for the next one. */
  public static boolean isTurnOver(Demand demand, long nanos) {
    return nanos >= (demand == Demand.NONE ? TURN_NANOS_WITHOUT_DEMAND : TURN_NANOS);
  }

  /**
   * The lowest rank gets the next turn: least attained service first, but slow requests last.
   * Hundreds of reports attain little each, and a newcomer would soon be one among them.
   *
   * @param ageNanos the time since its request arrived
   */
  public static long rank(long serviceNanos, long ageNanos) {
    return ageNanos < SLOW_NANOS ? serviceNanos : serviceNanos + Long.MAX_VALUE / 2;
  }

  /** Whether the turn with that number goes to the work that has waited longest. */
  static boolean goesBySeniority(long turn) {
    return turn % TURNS_PER_SENIOR == TURNS_PER_SENIOR - 1;
  }

  /**
   * The next number of slots for long work: one for each processor, and more while their holders
   * leave processors idle, as when they read from disk.
   */
  public static int slots(int slots, int processors, int max, boolean wereIdle) {
    return Math.clamp(wereIdle ? 2L * slots : slots * 3L / 4, processors, max);
  }

  /**
   * Whether long work may have helpers, so that so many tasks run or wait in all. Short requests
   * run on other threads too, so half of the processors are left to them while there is demand.
   */
  public static boolean allowsHelpers(Demand demand, int tasks, int processors) {
    return tasks <= (demand == Demand.NONE ? processors : processors / 2);
  }

  /** Whether a plan with so many bytes of documents and keys gives way to smaller ones. */
  public static boolean isLongWrite(Demand demand, long bytes) {
    return demand == Demand.WRITES && bytes >= LONG_WRITE_BYTES;
  }

  /** Whether a write of many documents commits what it has planned, and goes on in another part. */
  public static boolean endsPart(Demand demand, long logBytes, long documentBytes, long keyBytes) {
    return demand == Demand.WRITES
        && (logBytes >= PART_BYTES || keyBytes >= PART_BYTES || documentBytes >= 8 * PART_BYTES);
  }

  /**
   * Whether a long write waits until earlier ones are on a majority's disks. The oplog is synced
   * and replicated in order, so a short write waits for all that is ahead of it.
   *
   * @param ageMillis of the oldest long write that is not there yet
   * @param baseMillis the least time that one has taken lately, which is distance and not queueing
   */
  public static boolean awaitsSync(long ageMillis, long baseMillis) {
    return ageMillis > baseMillis + SYNC_TARGET_MILLIS && !isLagging(ageMillis);
  }

  /**
   * How long a change stream lets events gather for its next batch. Without that, each write would
   * cost a round trip for every stream that shows it.
   *
   * @param fanOut how many streams have shown the same entry as its last batch
   */
  public static long lingerNanos(int fanOut, int processors) {
    long nanos = fanOut * LINGER_NANOS_PER_STREAM / processors;
    return nanos < MIN_LINGER_NANOS ? 0 : Math.min(nanos, MAX_LINGER_NANOS);
  }

  /** Whether a write of that age is no longer waited for. */
  static boolean isLagging(long ageMillis) {
    return ageMillis >= SYNC_LIMIT_MILLIS;
  }
}
