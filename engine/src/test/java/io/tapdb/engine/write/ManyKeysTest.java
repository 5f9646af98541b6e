// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.CatalogChanges;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.Writes;
import io.tapdb.engine.define.RenameCollection;
import io.tapdb.engine.index.PartialFilter;
import io.tapdb.engine.index.io.DeepStack;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.request.WriteError;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.LaneScene.End;
import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The keys of all indexes are limited together, and writes of many keys come in parts. */
class ManyKeysTest {
  private static final StoreSettings ROOMY =
      new StoreSettings(1 << 26, 1 << 27, 1 << 29, 1 << 20, 1000);
  private static final SessionId SESSION = SessionId.of(new UUID(1, 1));
  private static final String TEXT = "x".repeat(100_000);

  private final Queue<Runnable> workers = new ArrayDeque<>();
  private final TestEngine engine = new TestEngine(ROOMY, workers);

  /** A document with a key of 100 KB for each element, in each index. */
  private static Doc withKeys(int id, int elements) {
    DocWriter array = DocWriter.array();
    IntStream.range(0, elements).forEach(i -> array.add(Value.of(i)));
    return new DocWriter().put("_id", id).put("s", TEXT).put("a", array.buildArray()).build();
  }

  /** With one index, every two of them fill a part. */
  private static List<Doc> batch(int... ids) {
    return IntStream.of(ids).mapToObj(id -> withKeys(id, 21)).toList();
  }

  private static String index(int number) {
    return "{key: {a: 1, s: 1, f" + number + ": 1}}";
  }

  private static String setManyFrom(int first) {
    return "{$set: {a: " + IntStream.range(first, first + KeyPuts.MANY).boxed().toList() + "}}";
  }

  private static void limitKeys(TestEngine of, long bytes) {
    of.accounts =
        new WriteAccounts(
            bytes, of.accounts.operations(), of.accounts.transactions(), of.accounts.reserve());
    of.restart();
  }

  private End<InsertResult> begin(List<Doc> documents, boolean ordered, Operation request) {
    End<InsertResult> end = new End<>();
    engine
        .engine()
        .writes()
        .insert(TestEngine.COLL, documents, ordered, new Writes.Call(request, false), end);
    return end;
  }

  private void runWorkers() {
    while (!workers.isEmpty()) {
      workers.remove().run();
    }
  }

  @Test
  void aDocumentIsRefusedForItsKeysInAllIndexes() {
    limitKeys(engine, 1 << 20);
    IntStream.range(0, 3).forEach(i -> engine.createIndex(index(i)));
    InsertResult result = engine.insert(List.of(withKeys(1, 3), withKeys(2, 4)));
    assertThat(result.inserted()).isEqualTo(1);
    assertThat(result.errors().getFirst().error().code().code()).isEqualTo(388);
    failsWith(
        388, "at most 1048576 bytes", () -> engine.update("{}", "{$push: {a: 9}}", false, false));
    failsWith(388, "all its indexes", () -> engine.createIndex(index(3)));
  }

  @Test
  void aDocumentThatMakesManyIndexesMultikeyWritesTheCatalogOnce() {
    IntStream.range(0, 63).forEach(i -> engine.createIndex(index(i)));
    long ofOneIndex = bytesOfInsert("{_id: 1, f0: [1]}");
    assertThat(bytesOfInsert("{_id: 2, a: [1]}")).isLessThan(2 * ofOneIndex);
    assertThat(engine.problems()).isEmpty();
  }

  private long bytesOfInsert(String document) {
    engine.flushAll();
    engine.insert(document);
    return engine.engine().maintenance().statistics().get("unflushedBytes");
  }

  @Test
  void keysCannotGrowBeyondTheLimitIndexByIndex() {
    limitKeys(engine, 1 << 20);
    engine.createIndex(index(0));
    engine.createIndex("{key: {b: 1, s: 1}}");
    engine.insert(List.of(withKeys(1, 6)));
    failsWith(
        388,
        "all its indexes",
        () -> engine.update("{}", "{$set: {b: [1, 2, 3, 4, 5]}}", false, false));
  }

  @Test
  void whatWasAcceptedIsAppliedRecoveredAndDeletedWithALowerLimit() {
    engine.createIndex(index(0));
    engine.insert(batch(1));
    TestEngine follower = new TestEngine(ROOMY, Runnable::run);
    follower.follow();
    limitKeys(follower, 1 << 20);
    follower.applyAll(engine.log);
    assertThat(follower.find("{a: 7}")).hasSize(1);
    limitKeys(engine, 1 << 20);
    assertThat(engine.delete("{a: 7}", false)).isEqualTo(1);
  }

  @Test
  void aSecondaryAppliesManyKeysInSeveralRuns() {
    engine.createIndex(index(0));
    int defined = engine.log.size();
    engine.insert(batch(IntStream.range(0, 18).toArray()));
    Queue<Runnable> hands = new ArrayDeque<>();
    TestEngine follower =
        new TestEngine(new StoreSettings(1 << 20, 1 << 20, 1 << 22, 1 << 20, 1000), hands);
    follower.follow();
    follower.applyAll(engine.log.subList(0, defined));
    End<OpTime> applied = new End<>();
    follower.apply(engine.log.subList(defined, engine.log.size()), applied);
    assertThat(applied.calls).as("it waits for room").isZero();
    assertThat(follower.find("{_id: 17}")).isEmpty();
    follower.flushAll();
    assertThat(applied.answer).isEqualTo(engine.log.getLast().opTime());
    assertThat(follower.accounts.reserve().used()).isZero();
  }

  @Test
  void keysThatArePutAsARunAreFoundReplacedAndApplied() {
    engine.createIndex("{key: {a: 1}, unique: true}");
    engine.insert("{_id: 1, a: -1}");
    engine.update("{_id: 1}", setManyFrom(0), false, false);
    assertThat(engine.insert("{_id: 2, a: 7}").errors()).as("duplicates").hasSize(1);
    engine.update("{_id: 1}", setManyFrom(10_000), false, false);
    assertThat(engine.insert("{_id: 2, a: 7}").errors()).isEmpty();

    TestEngine follower = new TestEngine(ROOMY, Runnable::run);
    follower.follow();
    follower.applyAll(engine.log);
    follower.flushAll();
    for (TestEngine each : List.of(engine, follower)) {
      assertThat(each.find("{a: {$in: [-1, 8, 9999]}}")).isEmpty();
      assertThat(each.find("{a: {$in: [7, 20000]}}")).hasSize(2);
    }
  }

  @Test
  void othersWriteBetweenThePartsOfAnInsert() {
    engine.createIndex(index(0));
    MemoryAccount operations = MemoryAccount.root("operations", 8 << 20);
    End<InsertResult> end = begin(batch(1, 2, 3, 1, 4, 5), false, new TestRequest(operations));
    assertThat(engine.insert("{_id: 4}").inserted()).isEqualTo(1);
    runWorkers();
    assertThat(end.answer.inserted()).isEqualTo(4);
    assertThat(end.answer.errors()).map(WriteError::index).containsExactly(3, 4);
    long ofErrors =
        end.answer.errors().stream().mapToLong(each -> 2L * each.error().details().length()).sum();
    assertThat(operations.used()).isEqualTo(ofErrors);
  }

  @Test
  void aPartThatCreatesTheCollectionAgainLeavesTheRenamedOneAlone() {
    Namespace renamed = new Namespace("test", "renamed");
    List<Doc> documents = IntStream.range(0, 50).mapToObj(id -> withKeys(id, 0)).toList();
    End<InsertResult> end = begin(documents, true, new TestRequest());
    End<Boolean> rename = new End<>();
    engine
        .engine()
        .catalogChanges()
        .rename(
            TestEngine.COLL,
            renamed,
            false,
            RenameCollection.Expected.ANY,
            Operation.UNSTOPPABLE,
            rename);
    runWorkers();
    assertThat(end.answer.inserted()).isEqualTo(50);
    assertThat(engine.insertInto(renamed, "{_id: 0}").errors()).as("duplicates").hasSize(1);
    assertThat(engine.find("{_id: {$in: [0, 49]}}")).hasSize(1);
  }

  @Test
  void aBuildGoesOnWhileOthersHaveTakenAllMemory() {
    engine.insert(batch(1, 2));
    MemoryAccount operations = MemoryAccount.root("operations", 1 << 10);
    End<CatalogChanges.Created> end = new End<>();
    engine
        .engine()
        .catalogChanges()
        .createIndexes(
            TestEngine.COLL,
            List.of(Json.parse(index(0))),
            new TestRequest(operations),
            TestEngine.UNHEARD,
            end);
    runWorkers();
    assertThat(end.answer).isNotNull();
    assertThat(operations.used()).isZero();
  }

  @Test
  void theClientLearnsWhichPartsOfLocalDataFoundNoRoom() {
    MemoryAccount operations = MemoryAccount.root("operations", 1 << 30);
    List<Doc> documents = IntStream.range(0, 80).mapToObj(id -> withKeys(id, 0)).toList();
    Writes.Call call = new Writes.Call(new TestRequest(operations), false);
    End<InsertResult> end = new End<>();
    engine.engine().writes().insert(new Namespace("local", "c"), documents, true, call, end);
    operations.open().growAnyway(1 << 30);
    runWorkers();
    assertThat(end.answer.errors()).map(WriteError::index).containsExactly(end.answer.inserted());
  }

  @Test
  void anOrderedInsertEndsAtAnErrorInALaterPart() {
    engine.createIndex(index(0));
    InsertResult result = engine.insert(batch(1, 2, 3, 1, 4));
    assertThat(result.inserted()).isEqualTo(3);
    assertThat(result.errors()).map(WriteError::index).containsExactly(3);
  }

  @Test
  void aRetriedInsertSkipsThePartsThatWereCommitted() {
    engine.createIndex(index(0));
    engine.retryable(new RetryableWrite(SESSION, 1, 0));
    engine.insert(batch(1, 2));
    InsertResult again = engine.insert(batch(1, 2, 3, 4, 5));
    assertThat(again).isEqualTo(new InsertResult(5, List.of(), List.of(0, 1)));
  }

  @Test
  void theClientLearnsWhichPartsFoundNoRoom() {
    engine.createIndex(index(0));
    End<InsertResult> end = begin(batch(1, 2, 3, 4), false, new TestRequest());
    engine.logFull(true);
    runWorkers();
    assertThat(end.answer.inserted()).isEqualTo(2);
    assertThat(end.answer.errors()).map(WriteError::index).containsExactly(2, 3);
  }

  @Test
  void aStepDownBetweenPartsDoesNotClaimThatNothingWasWritten() {
    engine.createIndex(index(0));
    End<InsertResult> refused = begin(batch(1, 2, 3), true, new TestRequest());
    engine.follow();
    runWorkers();
    assertThat(refused.code()).isEqualTo(11602);
    engine.lead(2);
    End<InsertResult> inTwoTerms = begin(batch(4, 5, 6), true, new TestRequest());
    engine.follow();
    engine.lead(3);
    runWorkers();
    assertThat(inTwoTerms.code()).isEqualTo(11602);
  }

  @Test
  void computingKeysCanBeInterrupted() {
    engine.createIndex(index(0));
    MemoryAccount operations = MemoryAccount.root("operations", 1 << 30);
    TestRequest request = new TestRequest(operations);
    request.killAfter(10);
    assertThat(begin(List.of(withKeys(1, 600)), true, request).code()).isEqualTo(11601);
    assertThat(operations.used()).isZero();
  }

  @Test
  void aPartialFilterWithACollationTakesNoLongRunsOfMarks() {
    engine.createIndex(
        "{key: {k: 1}, collation: {locale: 'en'}, partialFilterExpression: {s: {$gt: 'm'}}}");
    InsertResult result = engine.insert("{s: ['" + "\u0f71".repeat(3000) + "']}");
    assertThat(result.errors().getFirst().error()).hasMessageContaining("combining marks");
  }

  @Test
  void aSecondaryAppliesWhatAPartialFilterMatchedWithMoreStack() {
    engine.createIndex("{key: {k: 1}, partialFilterExpression: {s: {$in: [/^(a|b)*$/]}}}");
    String document = "{_id: 1, k: 1, s: '" + "ab".repeat(25_000) + "'}";
    assertThat(engine.insert(document).errors().getFirst().error())
        .hasMessageContaining("recurses too deeply");
    assertThat(DeepStack.get(() -> engine.insert(document)).errors()).isEmpty();

    TestEngine follower = new TestEngine(ROOMY, Runnable::run);
    follower.follow();
    follower.applyAll(engine.log);
    assertThat(follower.find("{k: 1}")).hasSize(1);
  }

  @Test
  void testingAPartialFilterCanBeInterrupted() {
    String clauses =
        IntStream.range(0, 100).mapToObj(i -> "{a: -" + (i + 1) + "}").toList().toString();
    engine.createIndex("{key: {b: 1}, partialFilterExpression: {$or: " + clauses + "}}");
    TestRequest request = new TestRequest();
    request.killAfter(10);
    assertThat(begin(List.of(withKeys(1, 600)), true, request).code()).isEqualTo(11601);
  }

  @Test
  void provingThatAPartialIndexServesAQueryCanBeInterrupted() {
    engine.createIndex("{key: {b: 1}, partialFilterExpression: " + anyAtLeast(0, 300) + "}");
    FindRequest query = TestEngine.query(anyAtLeast(0, 300));
    TestRequest request = new TestRequest();
    request.killAfter(100);
    assertThatThrownBy(() -> engine.engine().reads().find(query, false, request).close())
        .hasMessageContaining("interrupted");
  }

  @Test
  void onlyPartialFiltersOfAUsualSizeAreProvedEquivalent() {
    assertThat(PartialFilter.areEquivalent(option(0, 100), option(1, 100))).isTrue();
    assertThat(PartialFilter.areEquivalent(option(0, 3000), option(1, 3000))).isFalse();
    assertThat(PartialFilter.areEquivalent(option(0, 3000), option(0, 3000))).isTrue();
  }

  private static Value option(int first, int count) {
    return Value.of(Json.parse(anyAtLeast(first, count)));
  }

  /** The same conditions in an order that begins with that one. */
  private static String anyAtLeast(int first, int count) {
    return IntStream.range(first, first + count)
        .mapToObj(i -> "{n: {$gte: " + (count - i % count) + "}}")
        .collect(Collectors.joining(", ", "{$or: [", "]}"));
  }

  @Test
  void aTransactionHasItsPartsOnTheAccountUntilItEnds() {
    engine.createIndex(index(0));
    Transaction open = engine.begin(SESSION, 1);
    assertThat(engine.in(open).insert(batch(1, 2, 3)).inserted()).isEqualTo(3);
    assertThat(engine.accounts.transactions().used()).isGreaterThan(6_000_000);
    assertThat(engine.in(null).commit(open)).isEqualTo(3);
    assertThat(engine.accounts.transactions().used()).isZero();
  }

  @Test
  void aDocumentDisplacesManyKeysOfACappedCollectionInParts() {
    engine.create("{capped: true, size: 1200000}");
    engine.createIndex(index(0));
    engine.insert(batch(IntStream.range(0, 11).toArray()));
    engine.insert(List.of(new DocWriter().put("_id", 99).put("t", "x".repeat(1_150_000)).build()));
    assertThat(engine.find("{_id: {$lt: 99}}")).isEmpty();
    assertThat(engine.find("{_id: 99}")).hasSize(1);
  }
}
