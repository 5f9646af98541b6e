// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds where a time cuts an oplog: before the first entry that is dated after it.
 *
 * <p>If the dates leap over that time, a clock may have been ahead for a while. So the search goes
 * on for as long as they could come back to before it, and if they do, the cut moves there.
 */
final class Cut {
  private final long wanted;
  private OpTime seen;
  private long seenBytes;
  private long seenMillis;
  private OpTime upTo;
  private long bytes;

  /** The date at the cut. */
  private long before;

  /** The first date after the wanted time; 0 while there is none. */
  private long after;

  /** The date from which a clock has come back; 0 if none has. */
  private long wrongMillis;

  Cut(Position start, long wanted) {
    this.wanted = wanted;
    this.seen = start.entry();
    this.upTo = start.entry();
    this.before = start.millis();
  }

  /** Takes the next entry, and returns whether further ones matter. */
  boolean entry(OpTime opTime, long millis, int length) {
    boolean goesOn = take(opTime, millis, length);
    if (upTo.equals(opTime) && millis < before - Position.SKEW_MILLIS) {
      before = millis;
    }
    return goesOn;
  }

  /** Takes a time up to which no entry follows, and returns whether further ones matter. */
  boolean idle(long millis) {
    return take(seen, millis, 0);
  }

  private boolean take(OpTime opTime, long millis, int length) {
    boolean hasLeftOut = !seen.equals(upTo);
    boolean wentBack = millis < seenMillis - Position.SKEW_MILLIS;
    seen = opTime;
    seenBytes += length;
    seenMillis = millis;
    if (millis > wanted) {
      after = after == 0 ? millis : after;
      // a primary that was cut off may have called a time idle in which its successor wrote
      return leaps()
          ? millis - after <= wanted - before + Position.SKEW_MILLIS
          : seen.equals(upTo) && millis - wanted <= Position.SKEW_MILLIS;
    }
    if (after != 0 && (millis < before - Position.SKEW_MILLIS || (hasLeftOut && !wentBack))) {
      return false;
    }
    wrongMillis = hasLeftOut ? after : wrongMillis;
    after = 0;
    before = Math.max(before, millis);
    upTo = seen;
    bytes = seenBytes;
    return true;
  }

  private boolean leaps() {
    return after != 0 && after - before > Position.SKEW_MILLIS;
  }

  /** The last entry before the cut. */
  OpTime upTo() {
    return upTo;
  }

  /** The size of the entries before it. */
  long bytes() {
    return bytes;
  }

  /** The wanted time, or the end of the oplog if that comes first. */
  long millis() {
    return after == 0 ? Math.min(before, wanted) : wanted;
  }

  /** Why the cut may not be where the operator expects it. */
  List<String> doubts() {
    List<String> doubts = new ArrayList<>();
    if (wrongMillis != 0) {
      doubts.add(
          "a clock of the source was ahead for a while: writes dated "
              + Position.time(wrongMillis)
              + " were made before "
              + Position.time(wanted)
              + ", and are restored");
    }
    if (leaps() && before < wanted) {
      doubts.add(
          "the oplog has no date between "
              + Position.time(before)
              + " and "
              + Position.time(after)
              + ": either nothing was written then, or a clock has leapt; the state before that is restored");
    }
    return doubts;
  }
}
