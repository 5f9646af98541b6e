// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.move;

import static io.tapdb.document.TimestampOrder.isAfter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.tools.migrate.data.ChunkRepair;
import io.tapdb.tools.migrate.data.CopyWorkers;
import io.tapdb.tools.migrate.data.Measurements;
import io.tapdb.tools.migrate.data.Pair;
import io.tapdb.tools.migrate.data.Range;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import io.tapdb.tools.migrate.state.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Copies the documents that collections had when the move found them, and repairs those that were
 * stalled.
 */
record Copier(Route route, Lease lease, CopyWorkers workers, Quarantine quarantine) {
  /** Copies for one round, and returns whether there was anything to copy. */
  boolean round(TargetCatalogReconciler reconciler, long position) {
    Map<Carried, Failure> failures = new ConcurrentHashMap<>();
    Set<Carried> advanced = ConcurrentHashMap.newKeySet();
    List<BooleanSupplier> tasks = new ArrayList<>();
    for (Carried each : reconciler.unstalled()) {
      for (BooleanSupplier task : tasks(each, route.pair(each.definition, position))) {
        tasks.add(
            () -> {
              advanced.add(each);
              try {
                return !failures.containsKey(each) && task.getAsBoolean();
              } catch (Failure failure) {
                if (failure.isTransient()) {
                  throw failure;
                }
                failures.putIfAbsent(each, failure);
                return false;
              }
            });
      }
    }
    if (tasks.isEmpty()) {
      return false;
    }
    try {
      workers.round(tasks);
    } finally {
      long now = route.origin().now();
      advanced.forEach(each -> each.readAt = now);
      lease.save(advanced.stream().map(Carried::stored).toList());
    }
    failures.forEach(
        (each, failure) -> {
          // a unique value may still be in a stale document
          if (!(each.isInRepair() && reconciler.suspendIndexes(each, failure))) {
            quarantine.stall(each, failure);
            quarantine.backOff(each.subject());
          }
        });
    return true;
  }

  private List<BooleanSupplier> tasks(Carried each, Pair pair) {
    if (each.portions == null) {
      // until then the feed may still show its creation, which makes a copy needless
      return isAfter(each.readAt, pair.position()) ? List.of() : List.of(() -> divide(each, pair));
    }
    return each.portions.stream()
        .filter(portion -> portion.rest() != null)
        .<BooleanSupplier>map(portion -> () -> copy(each, pair, portion))
        .toList();
  }

  private static boolean divide(Carried each, Pair pair) {
    if (each.definition.isCapped()) {
      each.divide(List.of(Range.ALL));
    } else {
      each.divide(
          each.definition.isSeries() ? new Measurements(pair).ranges() : pair.ranges(each.size));
    }
    return false;
  }

  private boolean copy(Carried each, Pair pair, CopyWorkers.Portion portion) {
    lease.require();
    if (each.definition.isSeries()) {
      new Measurements(pair)
          .carry(portion.rest().slice(each.definition.timeField()), batch -> count(each, batch));
      portion.complete();
      return false;
    }
    if (each.isInRepair()) {
      return workers.advance(
          pair,
          portion,
          chunk -> {
            lease.require();
            new ChunkRepair(pair).apply(chunk);
            workers.throttle(chunk.bytes());
          });
    }
    Consumer<Pair.Chunk> insert = chunk -> insert(each, chunk.documents());
    return each.definition.isCapped()
        ? workers.advanceInOrder(pair, portion, insert)
        : workers.advance(pair, portion, insert);
  }

  /** A document that is there already has had all its changes since it came. */
  private void insert(Carried each, List<Doc> documents) {
    lease.require();
    try (Session session = route.target().session()) {
      session.insert(each.definition.name(), documents, ErrorCode.DUPLICATE_KEY);
    } catch (Failure failure) {
      boolean mayPass =
          failure.isOfIndex()
              && route
                  .atOrigin()
                  .one(each.definition.name())
                  .map(now -> !route.diff(each.present, now, false).commands().isEmpty())
                  .orElse(true);
      throw mayPass
          ? Failure.of(
              ErrorCode.QUERY_PLAN_KILLED, "an index of " + each.definition.name() + " was dropped")
          : failure;
    }
    count(each, documents);
  }

  private void count(Carried each, List<Doc> documents) {
    long bytes = documents.stream().mapToLong(Doc::length).sum();
    each.bytes.addAndGet(bytes);
    each.documents.addAndGet(documents.size());
    workers.throttle(bytes);
    lease.require();
  }
}
