// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.sim.member.OneEntry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the tests of comparisons do with a set. */
final class Comparing {
  /** Ranges of 1 KiB, eight a second. */
  static final Map<String, String> SMALL_RANGES =
      Map.of("comparisonKBPerSec", "8", "comparisonTimePercent", "100", "enableTestCommands", "1");

  static final Namespace C = new Namespace("test", "c");

  private static final long PASS_MILLIS = 300_000;

  private Comparing() {}

  /** A set with 100 documents and an index in the collection c. */
  static TestSet filled(int size, String lastMember) {
    return fill(TestSet.of(size, SMALL_RANGES).initiate(lastMember));
  }

  static TestSet fill(TestSet set) {
    set.ok("test", "{createIndexes: 'c', indexes: [{key: {k: 1}, name: 'k'}]}");
    insert(set, "c", 0, 100, "{_id: #, k: 'key#', v: 'value'}");
    set.advance(3000);
    return set;
  }

  /** Inserts documents, each with its number in place of #. */
  static void insert(TestSet set, String collection, int first, int count, String pattern) {
    String documents =
        IntStream.range(first, first + count)
            .mapToObj(id -> pattern.replace("#", Integer.toString(id)))
            .collect(Collectors.joining(", "));
    set.ok("test", "{insert: '" + collection + "', documents: [" + documents + "]}");
  }

  static TestMember secondary(TestSet set) {
    return set.members().stream()
        .filter(each -> each.isAlive() && each.state() == MemberState.SECONDARY)
        .findFirst()
        .orElseThrow();
  }

  static Doc health(TestMember member) {
    return member.ok("admin", "{replSetHealth: 1}");
  }

  static void begin(TestSet set) {
    assertThat(at(set.ok("admin", "{replSetCompare: 1}"), "comparison.running").isDocument())
        .isTrue();
  }

  static boolean isRunning(TestSet set) {
    return set.primary().node().comparison().report().status().has("running");
  }

  /** Waits for the end of the pass, and returns the health of the set. */
  static Doc end(TestSet set) {
    for (long waited = 0; isRunning(set); waited += 200) {
      assertThat(waited).isLessThan(PASS_MILLIS);
      set.advance(200);
    }
    set.advance(10);
    return health(set.primary());
  }

  static Doc compare(TestSet set) {
    begin(set);
    return end(set);
  }

  /** Requires that no sums have differed, and returns what was left out as host and reason. */
  static List<String> leftOutOfEqual(TestSet set, Doc health) {
    for (TestMember each : set.members()) {
      assertThat(each.isAlive() ? each.node().comparison().unequalRanges() : 0)
          .as("%s", health)
          .isZero();
    }
    assertThat(at(health, "comparison.differences").int32()).isZero();
    assertThat(at(health, "comparison.last").isDocument()).isTrue();
    return health.get("warnings").doc().documents().stream()
        .filter(each -> each.get("problem").string().equals("notCompared"))
        .flatMap(each -> each.get("gaps").doc().documents().stream())
        .map(gap -> gap.get("host").string() + " " + gap.get("reason").string())
        .toList();
  }

  /** Changes an entry of a table of c in the stable store of a member, behind its oplog. */
  static void plant(
      TestSet set,
      TestMember member,
      ToIntFunction<CollectionEntry> which,
      int number,
      UnaryOperator<byte[]> change)
      throws IOException {
    flush(set, member);
    Engine engine = member.node().data().engine();
    int table = which.applyAsInt(engine.listings().catalog(C).find(C));
    StableStore store = engine.stableStore();
    try (StableSnapshot state = store.snapshot();
        EntryCursor entries = state.scan(table, KeyRange.ALL, false)) {
      for (int i = 0; i <= number; i++) {
        assertThat(entries.next()).isTrue();
      }
      store.flush(
          new OneEntry(table, entries.key(), change.apply(entries.value())), store.flushed());
    }
    member.kill();
    member.restart();
    set.advance(5000);
  }

  private static byte[] flipped(byte[] document) {
    byte[] changed = document.clone();
    changed[changed.length - 3] ^= 1;
    return changed;
  }

  static List<Doc> findings(Doc health) {
    return health.get("problems").doc().documents().stream()
        .filter(each -> each.get("problem").string().equals("membersDiffer"))
        .toList();
  }

  /** Turns "value" into "valud" in the document 57 of a member. */
  static void makeOdd(TestSet set, TestMember member) throws IOException {
    plant(set, member, CollectionEntry::recordTable, 57, Comparing::flipped);
  }

  /** Runs a {@code resync} to its end, and returns the source that its reply has named. */
  static String recopy(TestSet set, TestMember member, String command) {
    long before = recopies(member);
    String source = member.ok("admin", command).get("from").string();
    set.until(() -> recopies(member) > before && member.state().isReadable(), 60_000);
    set.advance(3000);
    return source;
  }

  static long recopies(TestMember member) {
    return member.events().stream().filter(each -> each.id() == 7310924).count();
  }

  static void flush(TestSet set, TestMember member) {
    set.advance(100);
    member.ok("admin", "{fsync: 1}");
    set.advance(100);
  }
}
