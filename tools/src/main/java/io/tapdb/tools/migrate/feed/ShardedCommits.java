// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import static io.tapdb.document.TimestampOrder.earlier;
import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;
import static io.tapdb.document.TimestampOrder.later;
import static io.tapdb.tools.migrate.side.Bsons.at;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;

import io.tapdb.document.TimestampOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.side.Key;
import io.tapdb.tools.migrate.side.Side;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * Keeps the transactions of a sharded cluster whole. Each shard shows its part at a time of its
 * own, and no event says whether more will come. So events wait here until the cluster has said
 * that their commit is over, and the stream has passed that moment. All from the first part to the
 * last then get the time of the first, so that no batch ends among them.
 */
final class ShardedCommits {
  static final int MAX_BYTES = 16 << 20;
  private static final String COORDINATOR = "twoPhaseCommitCoordinator";

  /** Of the transactions that have shown so far, only the open ones have parts after that time. */
  record Census(Set<Key> open, long time) {
    /** A login that may not see operations finds none open. */
    static Census of(Side origin) {
      List<Doc> stages =
          List.of(
              doc("$currentOp", doc("allUsers", true, "idleSessions", true)),
              doc("$match", doc(COORDINATOR, doc("$exists", true))));
      Set<Key> open = new HashSet<>();
      Side.ifAllowed(
          () -> {
            origin
                .open("admin", doc("aggregate", 1, "pipeline", stages, "cursor", Doc.EMPTY))
                .drain(each -> open.add(transactionOf(part(each, COORDINATOR))));
            return Doc.EMPTY;
          });
      return new Census(open, origin.now());
    }
  }

  /** Its transaction is null if it has none. */
  private record Event(long time, Key transaction, Doc body) {}

  private final Supplier<Census> cluster;
  private final ObjLongConsumer<Doc> reader;
  private final List<Event> held = new ArrayList<>();
  private Census census;
  private long shownAtCensus;
  private long released;

  ShardedCommits(Supplier<Census> cluster, ObjLongConsumer<Doc> reader) {
    this.cluster = cluster;
    this.reader = reader;
  }

  static Key transactionOf(Doc named) {
    return new Key(
        Value.of(
            doc(
                "id",
                at(named, "lsid", "id"),
                "child",
                at(named, "lsid", "txnUUID"),
                "number",
                number(named, "txnNumber"))));
  }

  /**
   * Takes the next events, and hands on those that need not wait.
   *
   * @param shown the stream has no more events up to this timestamp
   * @return the timestamp up to which all are handed on
   */
  long pass(List<Doc> events, long shown) {
    events.forEach(
        each ->
            held.add(
                new Event(
                    number(each, "clusterTime"),
                    each.has("txnNumber") ? transactionOf(each) : null,
                    each)));
    if (census != null && !isBefore(shown, census.time())) {
      release(shownAtCensus, census.open());
      census = null;
    }
    if (isFull()) {
      // far behind the cluster, the newer half has to stand for all that may come
      release(earlier(shown, held.get(held.size() / 2).time()), Set.of());
    }
    if (isFull() || held.stream().allMatch(each -> each.transaction() == null)) {
      held.forEach(each -> reader.accept(each.body(), each.time()));
      held.clear();
      released = shown;
    } else if (census == null) {
      shownAtCensus = shown;
      census = cluster.get();
    }
    return released;
  }

  private boolean isFull() {
    return held.stream().mapToLong(each -> each.body().length()).sum() > MAX_BYTES;
  }

  /** Hands on the runs of overlapping transactions that end by that time. */
  private void release(long limit, Set<Key> open) {
    Map<Key, Long> ends = new HashMap<>();
    held.stream()
        .filter(each -> each.transaction() != null)
        .forEach(each -> ends.put(each.transaction(), each.time()));
    open.forEach(each -> ends.put(each, TimestampOrder.LAST));
    int first = 0;
    long end = 0;
    for (int i = 0; i < held.size(); i++) {
      end = later(end, ends.getOrDefault(held.get(i).transaction(), held.get(i).time()));
      if (!isAfter(end, limit) && (i + 1 == held.size() || isAfter(held.get(i + 1).time(), end))) {
        long start = held.get(first).time();
        held.subList(first, i + 1).forEach(each -> reader.accept(each.body(), start));
        first = i + 1;
      }
    }
    held.subList(0, first).clear();
    released = later(released, held.isEmpty() ? limit : earlier(limit, held.getFirst().time() - 1));
  }
}
