// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.move;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.Refusal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Builds the indexes of collections in the background, once they are settled. Before that, a unique
 * value can be in two documents that were copied at different times.
 */
final class IndexBuilds implements AutoCloseable {
  private static final int ATTEMPTS = 10;

  /** The result is why it has failed, or null. */
  private record Build(List<Doc> indexes, Future<Failure> result) {}

  private final Route route;
  private final Quarantine quarantine;
  private final ExecutorService threads = Waits.threads("index", 2);
  private final Map<String, Build> running = new HashMap<>();
  private final Map<String, Integer> refusals = new HashMap<>();

  /** The collections whose indexes are built one by one, to find those that the target refuses. */
  private final Set<String> suspects = new HashSet<>();

  IndexBuilds(Route route, Quarantine quarantine) {
    this.route = route;
    this.quarantine = quarantine;
  }

  boolean isRunning(Carried each) {
    return running.containsKey(each.present.key());
  }

  /** Waits until no build uses the collection's name. */
  void await(Carried each) {
    if (isRunning(each)) {
      Waits.join(List.of(running.get(each.present.key()).result()));
    }
  }

  /** Takes note of builds that have ended, and begins those that are due. */
  void tend(TargetCatalogReconciler reconciler, long position) {
    Set<String> keys = new HashSet<>();
    for (Carried each : reconciler.all()) {
      String key = each.present.key();
      keys.add(key);
      if (each.isBlocked) {
        continue;
      }
      if (isRunning(each) && running.get(key).result().isDone()) {
        await(each);
        ended(each, running.remove(key));
        reconciler.relist(each);
      }
      List<Refusal.Subject> missing =
          each.missingIndexes.stream().map(index -> subject(each, index)).toList();
      quarantine.release(
          held ->
              held.kind() == Refusal.Kind.INDEX
                  && held.key().equals(each.key)
                  && !missing.contains(held));
      if (!isRunning(each) && each.isSettled(position)) {
        beginDue(each);
      }
    }
    running.keySet().retainAll(keys);
  }

  private void beginDue(Carried each) {
    List<Doc> due =
        each.missingIndexes.stream()
            .filter(index -> quarantine.isDue(subject(each, index)))
            .limit(suspects.contains(each.key) ? 1 : Long.MAX_VALUE)
            .toList();
    if (!due.isEmpty()) {
      CollectionDefinition wanted = each.present.withIndexes(due);
      running.put(each.present.key(), new Build(due, threads.submit(() -> build(wanted))));
    }
  }

  /** Whether a collection has all indexes that the move waits for. */
  boolean isReady(Carried each) {
    return !isRunning(each)
        && each.missingIndexes.stream()
            .allMatch(index -> quarantine.isOpen() && quarantine.has(subject(each, index)));
  }

  private static Refusal.Subject subject(Carried each, Doc index) {
    return new Refusal.Subject(Refusal.Kind.INDEX, each.key, CollectionDefinition.nameOf(index));
  }

  /** Returns why it has failed, or null. */
  private Failure build(CollectionDefinition wanted) {
    Namespace name = wanted.name();
    try (Session session = route.target().patientSession()) {
      Doc command = wanted.createIndexes(wanted.indexes());
      // by default MongoDB waits also for a member that is down
      session.write(
          name.database(),
          Bsons.with(
              command, "commitQuorum", route.target().server().isTapdb() ? null : "majority"));
      List<Doc> missing =
          route.diff(route.atTarget().one(name).orElse(wanted), wanted, false).missingIndexes();
      return missing.isEmpty()
          ? null
          : Failure.lasting(
              "the target does not define an index of "
                  + name
                  + " as the origin does: "
                  + missing.getFirst());
    } catch (Failure failure) {
      return failure;
    }
  }

  private void ended(Carried each, Build build) {
    Failure failure = build.result().resultNow();
    if (failure == null) {
      refusals.remove(each.key);
    } else if (failure.isOfIndex() && refusals.merge(each.key, 1, Integer::sum) < ATTEMPTS) {
      // the documents are older than the index
      each.readAt = route.origin().now();
    } else if (quarantine.isOpen() && !failure.isTransient() && build.indexes().size() > 1) {
      suspects.add(each.key);
    } else {
      Refusal.Subject refused = subject(each, build.indexes().getFirst());
      quarantine.add(refused, each.present.name(), failure);
      quarantine.backOff(refused);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
