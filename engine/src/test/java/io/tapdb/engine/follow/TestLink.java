// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.update.DocDiff;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkKind;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A link between the test collections of two engines, with a feed that folds the origin's log. */
final class TestLink {
  private static final StoreSettings STORE =
      new StoreSettings(1 << 20, 1 << 22, 1 << 28, 20_000, 1000);

  final TestEngine origin;
  final TestEngine target;
  LinkTarget link;

  /** How many documents a round copies. */
  int round = 1000;

  boolean removesTargetOnly = true;

  TestLink(TestEngine origin, TestEngine target, LinkTarget link) {
    this.origin = origin;
    this.target = target;
    this.link = link;
  }

  static TestEngine engine() {
    return new TestEngine(STORE, Runnable::run);
  }

  /** Creates both collections; the link is the first that the target's options name. */
  static TestLink of(String originOptions, String targetOptions) {
    TestEngine origin = engine();
    TestEngine target = engine();
    origin.create(originOptions);
    target.create(targetOptions);
    return new TestLink(origin, target, declared(target, 0));
  }

  static LinkTarget declared(TestEngine target, int number) {
    return LinkTarget.of(target.engine().links().declared().get(number));
  }

  static ReadView view(TestEngine engine) {
    return engine.engine().links().readView(LinkId.of(""), ReadAt.NEWEST);
  }

  static UUID uuid(TestEngine engine) {
    try (ReadView view = view(engine)) {
      return view.find(TestEngine.COLL).uuid();
    }
  }

  /** The documents of an engine's test collection, by record id. */
  static NavigableMap<Long, String> records(TestEngine engine) {
    NavigableMap<Long, String> found = new TreeMap<>();
    try (ReadView view = view(engine);
        EntryCursor all =
            view.snapshot().scan(view.find(TestEngine.COLL).recordTable(), KeyRange.ALL, false)) {
      while (all.next()) {
        found.put(Tables.recordId(all.key()), new Doc(all.value()).toString());
      }
    }
    return found;
  }

  LinkRow row() {
    return target.engine().links().row(link.id(), ReadAt.NEWEST);
  }

  LinkRow edit(UnaryOperator<LinkRow> change) {
    return target.await(listener -> target.engine().links().edit(link.id(), change, listener));
  }

  /** The origin's documents just after one of its entries. */
  NavigableMap<Long, Doc> originAt(OpTime at) {
    NavigableMap<Long, Doc> state = new TreeMap<>();
    for (TestEngine.Logged logged : origin.log) {
      if (!logged.opTime().isAfter(at)) {
        fold(logged, state);
      }
    }
    return state;
  }

  /** Applies an entry to a state, and returns it as the link's feed sends it. */
  private OriginEntry fold(TestEngine.Logged logged, Map<Long, Doc> state) {
    UUID followed = uuid(origin);
    List<OriginChange> sent = new ArrayList<>();
    for (OriginChange change :
        OriginEntry.parse(logged.opTime(), new Doc(logged.entry())).changes()) {
      long id = change.recordId();
      if (followed.equals(change.collection())) {
        switch (change.op()) {
          case INSERT, PUT, REPLACE -> state.put(id, change.body());
          case DIFF -> state.put(id, DocDiff.apply(state.get(id), change.body()));
          case DELETE, EXPIRE -> state.remove(id);
          case DEFINE -> {}
        }
      }
      boolean whole =
          link.kind() == LinkKind.SOURCE
              && change.op() == OriginChange.Op.DIFF
              && state.containsKey(id);
      sent.add(
          whole
              ? OriginChange.of(OriginChange.Op.REPLACE, followed, id, state.get(id), 0)
              : change);
    }
    return new OriginEntry(logged.opTime(), sent);
  }

  /** The next round after the position in the row. */
  OriginBatch batch() {
    return batch(false);
  }

  OriginBatch batch(boolean digest) {
    LinkPosition after = row().position();
    NavigableMap<Long, Doc> state = new TreeMap<>();
    List<OriginEntry> entries = new ArrayList<>();
    for (TestEngine.Logged logged : origin.log) {
      OriginEntry entry = fold(logged, state);
      if (!after.at().equals(OpTime.NULL) && logged.opTime().isAfter(after.at())) {
        entries.add(entry);
      }
    }
    OriginRange range =
        after.isCopying() ? range(state.tailMap(after.copiedTo(), false), digest) : null;
    return new OriginBatch(uuid(origin), 0, after, entries, origin.log.getLast().opTime(), range);
  }

  private OriginRange range(Map<Long, Doc> rest, boolean digest) {
    List<OriginRange.Copied> records =
        rest.entrySet().stream()
            .limit(round)
            .map(each -> new OriginRange.Copied(each.getKey(), each.getValue(), 0))
            .toList();
    long upTo = records.size() == rest.size() ? LinkPosition.ALL : records.getLast().recordId();
    RangeDigest sum = new RangeDigest();
    records.forEach(each -> sum.add(each.recordId(), each.document()));
    return digest
        ? OriginRange.digest(upTo, sum.finish())
        : OriginRange.of(upTo, records, removesTargetOnly);
  }

  TaskOutcome task(OriginBatch batch) {
    return target.await(listener -> target.engine().links().follow(link, batch, listener));
  }

  TaskOutcome skip() {
    OriginBatch batch = batch();
    return target.await(listener -> target.engine().links().follow(link, batch, true, listener));
  }

  /** Runs tasks until the batch is done or cannot go on. */
  TaskOutcome take(OriginBatch batch) {
    TaskOutcome outcome = task(batch);
    while (outcome.status() == TaskOutcome.Status.MORE) {
      outcome = task(batch);
    }
    return outcome;
  }

  /** Runs rounds until the link has everything or cannot go on. */
  TaskOutcome run() {
    TaskOutcome outcome = take(batch());
    while (outcome.status() == TaskOutcome.Status.DONE && outcome.row().position().isCopying()) {
      outcome = take(batch());
    }
    return outcome;
  }

  /** The same, which has to succeed. */
  void catchUp() {
    TaskOutcome outcome = run();
    assertThat(outcome.status()).as("%s", outcome).isEqualTo(TaskOutcome.Status.DONE);
  }
}
