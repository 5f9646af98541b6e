// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.move;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.part;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.data.Measurements;
import io.tapdb.tools.migrate.data.NetChanges;
import io.tapdb.tools.migrate.data.Pair;
import io.tapdb.tools.migrate.data.Slice;
import io.tapdb.tools.migrate.data.Slices;
import io.tapdb.tools.migrate.feed.Batch;
import io.tapdb.tools.migrate.feed.Change;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import io.tapdb.tools.migrate.state.Lease;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes a batch of changes and its position in one transaction of the target. What no transaction
 * can write goes ahead of it, in a way that can be repeated.
 */
final class BatchWriter {
  private static final int MAX_LOADED_BYTES = 48 << 20;

  private final Route route;
  private final Lease lease;
  private final TargetCatalogReconciler reconciler;
  private final Quarantine quarantine;
  private final Slices slices = new Slices();
  private long position;
  private long lastSplit;

  /** The collection whose read or write is in flight, and so has failed if one does. */
  private Carried writing;

  BatchWriter(
      Route route,
      Lease lease,
      TargetCatalogReconciler reconciler,
      Quarantine quarantine,
      long position) {
    this.route = route;
    this.lease = lease;
    this.reconciler = reconciler;
    this.quarantine = quarantine;
    this.position = position;
  }

  long position() {
    return position;
  }

  /**
   * Applies a batch.
   *
   * @param touched is told the key of each collection with its changed ids, or slices
   */
  void apply(Batch batch, BiConsumer<String, List<Value>> touched) {
    reconciler.follow(batch.changes());
    Map<Carried, List<Change>> grouped = byCollection(batch);
    grouped.forEach(
        (each, changes) -> {
          if (each.definition.isSeries()) {
            try {
              carrySeries(each, changes, touched);
            } catch (Failure failure) {
              stall(each, failure);
            }
          } else {
            touched.accept(each.key, changes.stream().map(Change::id).toList());
          }
        });
    commitInParts(batch, grouped);
  }

  private void carrySeries(
      Carried each, List<Change> changes, BiConsumer<String, List<Value>> touched) {
    Pair pair = route.pair(each.definition, route.origin().now());
    List<Slice> changed = slices.of(pair, changes);
    touched.accept(each.key, changed.stream().map(Slice::toValue).toList());
    if (changes.stream().anyMatch(change -> mayAlter(change, pair))) {
      touched.accept(each.key, List.of(Pace.ALTERED));
    }
    changed.forEach(slice -> new Measurements(pair).carry(slice, inserted -> {}));
  }

  private void stall(Carried each, Failure failure) {
    quarantine.stall(each, failure);
    quarantine.backOff(each.subject());
  }

  /** Whether a change of a time series may do more than add or remove measurements. */
  private static boolean mayAlter(Change change, Pair pair) {
    return switch (change.kind()) {
      case INSERT, DELETE -> false;
      case UPDATE ->
          pair.origin().server().isTapdb()
              || !change.body().has("diff")
              || !part(change.body(), "diff").without("scontrol", "sdata").isEmpty();
      default -> true;
    };
  }

  private Map<Carried, List<Change>> byCollection(Batch batch) {
    Map<Carried, List<Change>> grouped = new LinkedHashMap<>();
    for (Change change : batch.changes()) {
      Carried each = change.isOfDocument() ? reconciler.of(change) : null;
      if (each != null && !each.definition.isView() && !isLeftToCopy(each, change)) {
        grouped
            .computeIfAbsent(each, any -> new ArrayList<>())
            .add(
                each.isInRepair() && !each.definition.isSeries() ? change.selfContained() : change);
      }
    }
    return grouped;
  }

  /**
   * A copy or repair that has not begun will read the result, and that of a capped collection all
   * inserts.
   */
  private static boolean isLeftToCopy(Carried each, Change change) {
    return each.portions == null
        || each.isStalled()
        || (change.kind() == Change.Kind.INSERT && each.definition.isCapped() && !each.isCopied());
  }

  private void commitInParts(Batch batch, Map<Carried, List<Change>> grouped) {
    try {
      commit(resolve(grouped), batch.end());
    } catch (Failure failure) {
      if (batch.changes().size() > 1
          && failure.is(
              ErrorCode.TRANSACTION_TOO_LARGE, ErrorCode.TRANSACTION_TOO_LARGE_FOR_CACHE)) {
        batch.halves().forEach(half -> commitInParts(half, byCollection(half)));
      } else if (writing != null) {
        stall(writing, failure);
        commitInParts(batch, byCollection(batch));
      } else {
        throw failure;
      }
      return;
    }
    position = batch.end();
    if (batch.splitsTransaction() && lastSplit != position) {
      lastSplit = position;
      route
          .warnings()
          .accept(
              "a transaction on "
                  + batch.changes().getLast().name()
                  + " is too large for one of the target, and arrives in parts");
    }
  }

  private Map<Carried, NetChanges> resolve(Map<Carried, List<Change>> grouped) {
    AtomicLong loaded = new AtomicLong();
    Consumer<Doc> bounded =
        document -> {
          if (loaded.addAndGet(document.length()) > MAX_LOADED_BYTES) {
            throw Failure.of(ErrorCode.TRANSACTION_TOO_LARGE, "too many large documents at once");
          }
        };
    Map<Carried, NetChanges> resolved = new LinkedHashMap<>();
    grouped.forEach(
        (each, changes) -> {
          if (!each.definition.isSeries()) {
            writing = each;
            Pair pair = route.pair(each.definition, changes.getLast().time());
            NetChanges net = new NetChanges(changes, !each.isSettled(position));
            Pair.filters(net.updated())
                .forEach(
                    ids ->
                        pair.readTarget(Pair.matching(ids), bounded.andThen(net::foundAtTarget)));
            Pair.filters(net.unknown(each.isCopied() && !each.definition.isCapped()))
                .forEach(
                    ids ->
                        pair.readOrigin(Pair.matching(ids), bounded.andThen(net::foundAtOrigin)));
            resolved.put(each, net);
          }
        });
    writing = null;
    return resolved;
  }

  /** Tries the cheapest writes first, then those that clear their way, then without indexes. */
  private void commit(Map<Carried, NetChanges> resolved, long end) {
    Set<Carried> clearing = new HashSet<>(resolved.keySet());
    clearing.removeIf(each -> each.isSettled(position) && !each.definition.isCapped());
    while (true) {
      try (Session outside = route.target().session()) {
        write(outside, resolved, clearing, false);
        lease.advance(end, inside -> write(inside, resolved, clearing, true));
        return;
      } catch (Failure failure) {
        boolean hasWayOut =
            writing != null
                && !failure.isTransient()
                && (clearing.add(writing) || reconciler.suspendIndexes(writing, failure));
        if (!hasWayOut) {
          throw failure;
        }
      }
    }
  }

  private void write(
      Session session,
      Map<Carried, NetChanges> resolved,
      Set<Carried> clearing,
      boolean inTransaction) {
    resolved.forEach(
        (each, net) -> {
          if (inTransaction
              == (!each.definition.isCapped() && !each.definition.isAdministrative())) {
            writing = each;
            write(
                session,
                each.definition,
                net.writes(clearing.contains(each), each.definition.isCapped()));
          }
        });
    writing = null;
  }

  private void write(Session session, CollectionDefinition definition, NetChanges.Writes writes) {
    // up to early releases of 5.0, MongoDB deletes from a capped collection only by itself
    boolean canDelete = !definition.isCapped() || route.target().server().major() >= 6;
    if (canDelete) {
      session.delete(definition.name(), Pair.filters(writes.deletes()));
    }
    session.update(
        definition.name(),
        writes.replacements().stream()
            .map(each -> replacement(each, !definition.isCapped()))
            .toList());
    if (canDelete) {
      session.insert(definition.name(), writes.inserts());
    } else {
      session.insert(definition.name(), writes.inserts(), ErrorCode.DUPLICATE_KEY);
    }
  }

  private static Doc replacement(Doc document, boolean upserts) {
    Value id = document.get("_id");
    return new DocWriter(document.length() + id.length() + 64)
        .put("q", doc("_id", id.isDocument() ? doc("$eq", id) : id))
        .put("u", document)
        .put("upsert", upserts)
        .build();
  }
}
