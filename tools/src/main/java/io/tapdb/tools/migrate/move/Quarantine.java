// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.move;

import io.tapdb.document.Namespace;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.OriginGuard;
import io.tapdb.tools.migrate.state.Refusal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keeps a lasting failure of one collection, index or login from stopping the rest of a move. Each
 * {@link Refusal} is stored before the position passes it, so a takeover knows what it lacks.
 *
 * <p>It takes failures in only once it is {@linkplain #open open}. Until then they end the work,
 * which is what a finish needs.
 */
final class Quarantine {
  private static final long FIRST_PAUSE_MILLIS = 2000;
  private static final long MAX_PAUSE_MILLIS = 3_600_000;

  /** A server's message may quote a whole document. */
  private static final int MAX_REASON_CHARS = 600;

  private record Backoff(long pauseMillis, long dueAt) {}

  private final Route route;
  private final Lease lease;
  private final Map<Refusal.Subject, Refusal> refusals = new LinkedHashMap<>();
  private final Map<Refusal.Subject, Backoff> backoffs = new HashMap<>();
  private boolean isOpen;

  Quarantine(Route route, Lease lease) {
    this.route = route;
    this.lease = lease;
  }

  void open() {
    isOpen = true;
  }

  boolean isOpen() {
    return isOpen;
  }

  void load() {
    refusals.clear();
    lease.ledger().refusals().forEach(each -> refusals.put(each.subject(), each));
  }

  int size() {
    return refusals.size();
  }

  boolean has(Refusal.Subject subject) {
    return refusals.containsKey(subject);
  }

  /** Does some work, and takes its subject in or lets it out according to the result. */
  void attempt(Refusal.Subject subject, Object namespace, Runnable work) {
    try {
      work.run();
    } catch (Failure failure) {
      add(subject, namespace, failure);
      return;
    }
    release(subject::equals);
  }

  /** Takes a subject in, or throws the failure. */
  void add(Refusal.Subject subject, Object namespace, Failure failure) {
    store(new Refusal(subject, namespace.toString(), admit(failure), 0));
  }

  /** Has the changes of a collection skipped until it is repaired, or throws the failure. */
  void stall(Carried each, Failure failure) {
    String reason = admit(failure);
    Namespace name = each.definition.name();
    if (each.present.isCapped()) {
      reason +=
          "; a capped collection follows again only after tapdb migrate run --drop-old-data --recopy '"
              + name
              + "'";
    }
    Refusal known = refusals.get(each.subject());
    store(
        new Refusal(
            each.subject(),
            name.toString(),
            reason,
            known == null ? completeUpTo(each) : known.since()));
    each.flow = Carried.Flow.STALLED;
  }

  private long completeUpTo(Carried each) {
    long position = lease.ledger().move().position();
    return each.isSettled(position) ? position : 0;
  }

  private String admit(Failure failure) {
    if (!isOpen || failure.isTransient() || Thread.currentThread().isInterrupted()) {
      throw failure;
    }
    // these throw again what concerns the whole move
    lease.require();
    new OriginGuard(route.origin(), lease.ledger()).require();
    String reason = failure.getMessage();
    return reason.length() > MAX_REASON_CHARS
        ? reason.substring(0, MAX_REASON_CHARS) + "..."
        : reason;
  }

  private void store(Refusal refusal) {
    Refusal known = refusals.put(refusal.subject(), refusal);
    if (!refusal.equals(known)) {
      lease.saveRefusals(refusals.values());
    }
    if (known == null) {
      route.warnings().accept(refusal.advise());
    }
  }

  /** Doubles the pause before the next attempt, for work that reads a whole collection. */
  void backOff(Refusal.Subject subject) {
    Backoff last = backoffs.get(subject);
    long pause =
        last == null ? FIRST_PAUSE_MILLIS : Math.min(MAX_PAUSE_MILLIS, 2 * last.pauseMillis());
    backoffs.put(subject, new Backoff(pause, Waits.millis() + pause));
  }

  boolean isDue(Refusal.Subject subject) {
    return !backoffs.containsKey(subject) || backoffs.get(subject).dueAt() <= Waits.millis();
  }

  /** Lets out what follows again, or is no longer part of the move. */
  void release(Predicate<Refusal.Subject> chosen) {
    if (refusals.keySet().removeIf(chosen)) {
      backoffs.keySet().removeIf(chosen);
      lease.saveRefusals(refusals.values());
    }
  }

  /** Begins the repairs that are due, and returns whether there was one. */
  boolean beginRepairs(List<Carried> all) {
    boolean any = false;
    for (Carried each : all) {
      if (!each.isStalled() || each.isBlocked || !isDue(each.subject())) {
        continue;
      }
      // a repair by _id would not keep the order of a capped collection
      if (!each.present.isCapped()) {
        each.beginRepair();
        any = true;
      } else if (!isOpen) {
        throw Failure.lasting(refusals.get(each.subject()).describe());
      }
    }
    return any;
  }

  /** Lets out the collections whose repair is complete at this position. */
  void endRepairs(List<Carried> all, long position) {
    for (Carried each : all) {
      if (each.isInRepair() && each.isSettled(position)) {
        release(each.subject()::equals);
        each.flow = Carried.Flow.FOLLOWING;
        route.warnings().accept(each.definition.name() + " is repaired, and follows again");
      }
    }
  }
}
