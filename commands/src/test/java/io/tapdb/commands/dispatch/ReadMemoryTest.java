// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What reads are charged in the accounts of a node, from their first request to their last. */
class ReadMemoryTest {
  private static final String IDS =
      IntStream.range(0, 5000).mapToObj(i -> "" + i).collect(Collectors.joining(", ", "[", "]"));

  private final TestNode node = TestNode.with().largeLog().start();
  private final MemoryAccount cursors = node.node().memory().cursors();
  private final MemoryAccount operations = node.node().memory().operations();
  private final List<Reservation> others = new ArrayList<>();

  @AfterEach
  void stop() {
    others.forEach(Reservation::close);
    node.close();
  }

  private void leave(MemoryAccount account, long bytes) {
    others.add(account.open());
    others.getLast().grow(account.limit() - account.used() - bytes, "others");
  }

  private static String idOf(Doc reply) {
    return "{$numberLong: '" + TestNode.at(reply, "cursor.id").int64() + "'}";
  }

  @Test
  void aCursorPaysForItsParsedFilterUntilItIsKilled() {
    node.fill("c", 1, 10, "");
    String find = "{find: 'c', filter: {_id: {$in: " + IDS + "}}, batchSize: 1}";
    String id = idOf(node.ok(find));
    assertThat(cursors.used()).isGreaterThan(5000 * 100L);
    assertThat(operations.used()).isZero();
    node.ok("{killCursors: 'c', cursors: [" + id + "]}");
    assertThat(cursors.used()).isZero();

    leave(cursors, 300_000);
    assertThat(node.fails(146, find)).contains("open cursors", cursors.limit() + " bytes");
    assertThat(operations.used()).isZero();
  }

  @Test
  void whatALaterBatchAddsOrFreesIsCounted() {
    node.fill("c", 1, 100, "pad: '" + "x".repeat(10_000) + "'");
    String id = idOf(node.ok("{find: 'c', sort: {pad: 1}, batchSize: 0}"));
    assertThat(cursors.used()).isLessThan(10_000);
    String more = "{getMore: " + id + ", collection: 'c', batchSize: 45}";
    node.ok(more);
    assertThat(cursors.used()).isBetween(1_000_000L, 1_200_000L);
    node.ok(more);
    assertThat(cursors.used()).isBetween(150_000L, 250_000L);
    node.ok(more);
    assertThat(cursors.used() + operations.used()).isZero();
  }

  @Test
  void aLongReplyIsChargedUntilItsConnectionHasIt() {
    node.fill("c", 1, 1, "pad: '" + "x".repeat(1_200_000) + "'");
    AtomicLong charged = new AtomicLong();
    byte[] find = Json.parse("{find: 'c'}").toByteArray();
    node.node()
        .dispatcher()
        .dispatch(node.connection(), "test", find, reply -> charged.set(operations.used()));
    node.threads().settle();
    assertThat(charged).hasValueGreaterThan(1_200_000);
    assertThat(operations.used()).isZero();
  }

  @Test
  void batchesAreShorterIfMemoryIsShort() {
    node.fill("c", 1, 4, "pad: '" + "x".repeat(240_000) + "'");
    leave(operations, 100_000);
    Doc first = node.ok("{find: 'c'}");
    assertThat(TestNode.at(first, "cursor.firstBatch").doc().size()).isEqualTo(2);
    assertThat(node.drain("test", first)).hasSize(4);
    // fewer documents would be a wrong result
    node.fails(146, "{find: 'c', singleBatch: true}");
  }

  @Test
  void aCursorOnTheOplogPaysForTheEntryAtWhichItStands() {
    assertThat(heldAtEntryOf(240_000)).allMatch(held -> held > 240_000);
  }

  @Test
  void aCursorOnTheOplogKeepsNoLargeEntry() {
    assertThat(heldAtEntryOf(1_200_000)).allMatch(held -> held < 200_000);
  }

  /** What a cursor on the oplog holds at such an entry, forwards and backwards. */
  private List<Long> heldAtEntryOf(int bytes) {
    node.fill("c", 1, 2, "pad: '" + "x".repeat(bytes) + "'");
    List<Long> held = new ArrayList<>();
    for (String order : List.of("1", "-1")) {
      String find = "{find: 'oplog.rs', filter: {op: 'i'}, projection: {op: 1}, batchSize: 1, ";
      String id = idOf(node.ok("local", find + "sort: {$natural: " + order + "}}"));
      held.add(cursors.used());
      node.ok("local", "{killCursors: 'oplog.rs', cursors: [" + id + "]}");
      assertThat(cursors.used()).isZero();
    }
    return held;
  }

  @Test
  void aSingleBatchIsNotCutToTheSizeOfOthers() {
    node.fill("c", 1, 4, "pad: '" + "x".repeat(400_000) + "'");
    assertThat(TestNode.at(node.ok("{find: 'c'}"), "cursor.firstBatch").doc().size()).isEqualTo(2);
    Doc only = node.ok("{find: 'c', singleBatch: true}");
    assertThat(TestNode.at(only, "cursor.firstBatch").doc().size()).isEqualTo(4);
  }

  @Test
  void rowsToMergeAreChargedAndComeInShorterPortionsIfMemoryIsShort() {
    node.fill("c", 1, 20, "");
    String merge = "{aggregate: 'c', pipeline: [{$merge: 'd'}], cursor: {}}";
    leave(operations, 3000);
    node.ok(merge);
    assertThat(node.find("{find: 'd'}")).hasSize(20);

    leave(operations, 1000);
    assertThat(node.fails(146, merge)).contains("a row of $merge");
  }

  private void createViewsThatBranch(int depth) {
    for (int i = 1; i <= depth; i++) {
      node.ok(
          "{create: 'v%d', viewOn: 'v%2$d', pipeline: [{$unionWith: 'v%2$d'}]}"
              .formatted(i, i - 1));
    }
  }

  @Test
  void viewsThatBranchKeepFewScansOpen() {
    node.fill("v0", 1, 1, "");
    createViewsThatBranch(9);
    leave(operations, 1 << 20);
    assertThat(node.ok("{count: 'v9'}").get("n").int32()).isEqualTo(512);
  }

  @Test
  void viewsThatBranchOverNothingCanBeInterrupted() {
    createViewsThatBranch(19);
    node.clock().passPerReading(10_000_000);
    node.fails(50, "{count: 'v19', maxTimeMS: 200}");
    node.clock().passPerReading(0);
  }

  @Test
  void scansThatAreOpenAtOnceAreCharged() {
    node.fill("c", 0, 99, "a: #, t: #");
    node.ok("{createIndexes: 'c', indexes: [{key: {a: 1, t: 1}, name: 'at'}]}");
    leave(operations, 1 << 20);
    String values = IDS.substring(0, IDS.indexOf(", 100,")) + "]";
    assertThat(node.fails(146, "{find: 'c', filter: {a: {$in: " + values + "}}, sort: {t: 1}}"))
        .contains("plan of a query");
  }

  @Test
  @Tag("full")
  void aGraphSearchHasMoreMemoryThanASortSinceItCannotSpill() {
    node.fill("c", 1, 2000, "to: #");
    node.ok("admin", "{setParameter: 1, internalQueryMaxBlockingSortMemoryUsageBytes: 200000}");
    node.ok(
        "{aggregate: 'c', cursor: {}, pipeline: [{$limit: 1}, {$graphLookup: {from: 'c', as: 'j',"
            + " startWith: {$range: [0, 2000]}, connectFromField: 'to', connectToField: '_id'}}]}");
  }
}
