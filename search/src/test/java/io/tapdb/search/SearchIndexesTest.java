// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.searchindex.IndexGap;
import io.tapdb.engine.searchindex.SearchEvents;
import io.tapdb.engine.searchindex.SearchSummary;
import io.tapdb.engine.searchindex.VersionStatus;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.write.Transaction;
import io.tapdb.oplog.OpTime;
import io.tapdb.search.index.HeapDirectories;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: the life of a search index on one member, with what can happen to its files. */
@Tag("full")
class SearchIndexesTest {
  private static final int MANY = 5 * SearchedEngine.OVERLAY_RECORDS;

  private final SearchedEngine engine = new SearchedEngine();
  private final TestEngine test = engine.test;

  private void insert(int from, int count) {
    test.insert(
        IntStream.range(from, from + count)
            .mapToObj(id -> Json.parse("{_id: " + id + ", t: 'tea', u: 'urn'}"))
            .toList());
  }

  private void built() {
    insert(0, MANY);
    engine.create("default", SearchedEngine.TEXT);
    engine.settle();
  }

  @Test
  void aVectorFilterTellsIntegersApartThatAreOneDouble() {
    test.insert(
        List.of(
            Json.parse("{_id: 1, v: [0, 0], n: NumberLong('9007199254740992')}"),
            Json.parse("{_id: 2, v: [1, 1], n: NumberLong('9007199254740993')}")));
    engine.create(
        "default",
        "{mappings: {fields: {n: {type: 'number'},"
            + " v: {type: 'knnVector', dimensions: 2, similarity: 'euclidean'}}}}");
    String search =
        "[{$vectorSearch: {index: 'default', path: 'v', queryVector: [0, 0], exact: true,"
            + " limit: 1, filter: {n: NumberLong('9007199254740993')}}}]";
    assertThat(engine.aggregate(search, ReadAt.NEWEST)).singleElement().asString().contains("0993");
  }

  @Test
  void aSmallCollectionAnswersAtOnceAndALargeOneAfterItsBuild() {
    insert(0, 3);
    engine.create("default", SearchedEngine.TEXT);
    assertThat(engine.found("tea")).hasSize(3);
    assertThat(engine.directories.names()).as("nothing is stable yet").isEmpty();

    engine.drop("default");
    insert(3, MANY);
    engine.create("default", SearchedEngine.TEXT);
    assertThatThrownBy(() -> engine.found("tea")).hasMessageContaining("is being built");
    engine.settle();
    assertThat(engine.found("tea")).hasSize(3 + MANY);
  }

  @Test
  void anIndexIsNewUntilItHasAnsweredWhateverItsDefinition() {
    insert(0, MANY);
    engine.create("default", SearchedEngine.TEXT);
    long defined = test.engine().published().timestamp();
    var unused = engine.work(0);
    engine.update("default", "{mappings: {dynamic: true}}");
    assertThat(test.engine().search().gaps())
        .extracting(IndexGap::newSince)
        .containsExactly(defined);

    engine.settle();
    engine.update("default", SearchedEngine.TEXT);
    assertThat(test.engine().search().gaps()).as("the old definition answers").isEmpty();
  }

  @Test
  void aQueryThatFindsTooManyChangesIndexesThem() {
    built();
    insert(MANY, MANY);
    test.engine().maintenance().advanceStable(test.engine().published());
    assertThat(engine.found("tea")).hasSize(2 * MANY);
    assertThat(engine.count("queriesThatIndexed")).isOne();
    assertThat(engine.count("documentsIndexed")).isEqualTo(2L * MANY);
  }

  @Test
  void withoutAMajorityAQueryHoldsTheChangesUpToALimit() {
    built();
    insert(MANY, MANY);
    assertThat(engine.found("tea")).hasSize(2 * MANY);
    insert(2 * MANY, 100 * SearchedEngine.OVERLAY_RECORDS);
    assertThatThrownBy(() -> engine.found("tea")).hasMessageContaining("no majority has them");
    engine.settle();
    assertThat(engine.found("tea")).hasSize(2 * MANY + 100 * SearchedEngine.OVERLAY_RECORDS);
  }

  @Test
  void writesThatWerePlannedBeforeTheIndexExistedAreFound() {
    insert(0, 1);
    Transaction open = test.begin(SessionId.of(new UUID(0, 1)), 1);
    test.in(open);
    insert(1, 1);
    test.in(null);
    test.atNextPlan(
        () -> {
          engine.create("default", SearchedEngine.TEXT);
          engine.settle();
        });
    insert(2, 1);
    assertThat(engine.found("tea")).hasSize(2);
    test.commit(open);
    assertThat(engine.found("tea")).hasSize(3);
  }

  @Test
  void aFollowerThatAppliesADefinitionAmongWritesFindsThemAll() {
    insert(0, 2);
    engine.create("default", SearchedEngine.TEXT);
    OpTime defined = test.engine().published();
    insert(2, 2);
    SearchedEngine follower = new SearchedEngine();
    follower.test.follow();
    follower.test.crash(0);
    follower.test.applyAll(test.log);
    follower.test.engine().maintenance().advanceStable(defined);
    var unused = follower.work(SearchedEngine.REFRESH_MILLIS);
    assertThat(follower.count("documentsIndexed")).isEqualTo(2);
    assertThat(follower.found("tea")).hasSize(4);
  }

  @Test
  void aWriteOfOtherFieldsLeavesTheFilesAsTheyAre() {
    built();
    VersionStatus before = engine.status("default").getFirst();
    test.update("{_id: 1}", "{$set: {u: 'pot'}}", false, false);
    engine.settle();
    assertThat(engine.status("default")).containsExactly(before);
    assertThat(engine.found("tea").get(1)).contains("pot");
  }

  @Test
  void theOldDefinitionAnswersUntilTheNewIsBuiltAlsoAfterARestart() {
    built();
    String urns = "[{$search: {text: {path: 'u', query: 'urn'}}}]";
    engine.update("default", "{mappings: {dynamic: true}}");
    test.restart();
    insert(MANY, 1);
    assertThat(engine.found("tea")).hasSize(MANY + 1);
    assertThat(engine.aggregate(urns, ReadAt.NEWEST)).isEmpty();
    assertThat(engine.status("default"))
        .extracting(VersionStatus::status)
        .containsExactly("PENDING", "READY");

    engine.settle();
    assertThat(engine.aggregate(urns, ReadAt.NEWEST)).hasSize(MANY + 1);
    assertThat(engine.directories.names()).hasSize(1);
  }

  @Test
  void theFilesOutlastADropThatIsRolledBackButNotOneThatIsStable() {
    built();
    int kept = test.log.size();
    engine.drop("default");
    var unused = engine.work(SearchedEngine.REFRESH_MILLIS);
    test.crash(kept);
    assertThat(engine.found("tea")).hasSize(MANY);

    test.drop();
    engine.settle();
    assertThat(engine.directories.names()).isEmpty();
    assertThat(test.engine().search().areNone()).isTrue();
  }

  @Test
  void laterBatchesShowTheDocumentsAsTheSearchFoundThem() {
    built();
    QueryCursor cursor = engine.open("[" + SearchedEngine.text("tea") + "]", ReadAt.NEWEST);
    assertThat(cursor.nextDocument(Operation.UNSTOPPABLE)).isPresent();
    cursor.detach();
    test.update("{}", "{$set: {t: 'coffee'}}", true, false);
    engine.settle();
    test.flushAll();
    test.advanceClock(3_600_000);
    test.flushAll();
    assertThat(test.drain(cursor)).hasSize(MANY - 1).allMatch(row -> row.contains("tea"));
  }

  @Test
  void skipLimitAndCountAreTakenOver() {
    built();
    String search = "[" + SearchedEngine.text("tea");
    assertThat(engine.aggregate(search + ", {$skip: 3}, {$limit: 2}]", ReadAt.NEWEST))
        .isEqualTo(engine.found("tea").subList(3, 5));
    assertThat(engine.aggregate(search + ", {$skip: 3}, {$count: 'n'}]", ReadAt.NEWEST))
        .singleElement()
        .asString()
        .contains(Integer.toString(MANY - 3));
  }

  @Test
  void rowsAreTrimmedAndFilesThatNeedThemAreBuiltAgain() throws IOException {
    built();
    String name = engine.directories.names().iterator().next();
    HeapDirectories old = new HeapDirectories();
    copy(engine.directories.open(name), old.open(name));
    insert(MANY, MANY);
    engine.settle();
    test.flushAll();
    test.advanceClock(3_600_000);
    test.flushAll();
    engine.settle();
    test.flushAll();
    assertThat(rows()).isOne();

    engine.directories.delete(name);
    copy(old.open(name), engine.directories.open(name));
    test.restart();
    engine.settle();
    assertThat(engine.events).contains(SearchEvents.Kind.REBUILDING);
    assertThat(engine.found("tea")).hasSize(2 * MANY);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anIndexThatCannotBeWrittenKeepsOnlyItsNewestRows(boolean wasBuilt) {
    engine.directories.full(!wasBuilt);
    built();
    engine.directories.full(true);
    for (int round = 0; round < 50; round++) {
      test.update("{}", "{$set: {t: 'tea w" + round + "'}}", true, false);
      test.flushAll();
      test.advanceClock(3_600_000);
      test.flushAll();
      engine.settle();
    }
    assertThat(rows()).isLessThan(wasBuilt ? 30 * MANY : 5 * MANY);

    engine.directories.full(false);
    engine.settle();
    assertThat(engine.found("w49")).hasSize(MANY);
  }

  private int rows() {
    int table = engine.collection().searchIndex("default").table();
    int count = 0;
    try (ReadView view = test.engine().links().readView(LinkId.of(""), ReadAt.NEWEST);
        EntryCursor rows = view.snapshot().scan(table, KeyRange.ALL, false)) {
      while (rows.next()) {
        count++;
      }
    }
    return count;
  }

  private static void copy(Directory from, Directory to) throws IOException {
    for (String file : from.listAll()) {
      to.copyFrom(from, file, file, IOContext.DEFAULT);
    }
  }

  @Test
  void anyDamagedFileMeansARebuild() throws IOException {
    built();
    Directory files = engine.directories.open(engine.directories.names().iterator().next());
    int count = files.listAll().length;
    for (int i = 0; i < count; i++) {
      files = engine.directories.open(engine.directories.names().iterator().next());
      flipABit(files, files.listAll()[i]);
      test.restart();
      engine.settle();
      engine.directories.names().forEach(test.engine().search()::suspect);
      engine.settle();
      assertThat(engine.count("rebuilds")).isEqualTo(i + 1L);
      assertThat(engine.found("tea")).hasSize(MANY);
    }
  }

  private static void flipABit(Directory files, String name) throws IOException {
    byte[] bytes = new byte[(int) files.fileLength(name)];
    try (IndexInput in = files.openInput(name, IOContext.READONCE)) {
      in.readBytes(bytes, 0, bytes.length);
    }
    bytes[bytes.length / 2] = (byte) (bytes[bytes.length / 2] ^ 1);
    files.deleteFile(name);
    try (IndexOutput out = files.createOutput(name, IOContext.DEFAULT)) {
      out.writeBytes(bytes, bytes.length);
    }
  }

  @Test
  void aFullDiskStopsNeitherWritesNorSearches() {
    built();
    engine.directories.full(true);
    insert(MANY, MANY);
    engine.settle();
    assertThat(test.engine().search().summary().failed().getFirst().reason())
        .contains("No space left");
    assertThat(engine.found("tea")).hasSize(2 * MANY);
    assertThat(engine.status("default").getFirst().diskBytes()).isPositive();

    engine.directories.full(false);
    engine.settle();
    assertThat(test.engine().search().summary().failed()).isEmpty();
    test.restart();
    assertThat(engine.found("tea")).hasSize(2 * MANY);
    assertThat(engine.count("rebuilds")).isZero();
  }

  @Test
  void aFieldThatCannotBeIndexedIsLeftOutAndItsDocumentIsNot() {
    insert(0, 2);
    engine.create(
        "default",
        "{mappings: {fields: {t: {type: 'string'}, e: {type: 'autocomplete', tokenization: 'nGram'}}}}");
    engine.settle();
    String costly = "'" + "gram ".repeat(1_000_000) + "'";
    test.update("{_id: 0}", "{$set: {e: " + costly + "}}", false, false);
    assertThat(engine.found("tea")).hasSize(2);
    engine.settle();
    assertThat(engine.found("tea")).hasSize(2);
    assertThat(engine.count("documentsSkipped")).isOne();
    assertThat(engine.events).contains(SearchEvents.Kind.SKIPPED);
  }

  @Test
  void aCollectionThatTheIndexerCannotKeepUpWithIsOverloaded() {
    built();
    for (int i = 1; i <= 17; i++) {
      test.advanceClock(100_000);
      insert(1000 * i, 600);
    }
    test.engine().maintenance().advanceStable(test.engine().published());
    assertThat(engine.work(SearchedEngine.REFRESH_MILLIS)).isTrue();
    assertThat(test.engine().search().summary().overloaded())
        .as("old changes, as after a long build, may be indexed in a moment")
        .isEmpty();
    assertThat(engine.work(30_000)).isTrue();
    SearchSummary summary = test.engine().search().summary();
    assertThat(summary.delayMillis(TestEngine.COLL)).isPositive();
    assertThat(summary.delayMillis(new Namespace("test", "other"))).isZero();
    engine.settle();
    assertThat(test.engine().search().summary().overloaded()).isEmpty();
  }

  @Test
  void onlySoManyIndexesKeepTheirWriters() throws IOException {
    IntStream.range(0, 5).forEach(each -> engine.create("i" + each, SearchedEngine.TEXT));
    engine.settle();
    insert(0, 3);
    test.engine().maintenance().advanceStable(test.engine().published());
    var unused = engine.work(SearchedEngine.REFRESH_MILLIS);
    // an index commits when it gives its writer up
    int committed = 0;
    for (String name : engine.directories.names()) {
      try (DirectoryReader lastCommit = DirectoryReader.open(engine.directories.open(name))) {
        committed += lastCommit.numDocs() > 0 ? 1 : 0;
      }
    }
    assertThat(committed).isEqualTo(4);
  }

  @Test
  void idleIndexesHoldNoMemory() {
    IntStream.range(0, 5).forEach(each -> engine.create("i" + each, SearchedEngine.TEXT));
    engine.create("default", SearchedEngine.TEXT);
    insert(0, 3);
    assertThat(engine.found("tea")).hasSize(3);
    assertThat(test.engine().search().heapBytes()).isPositive();
    engine.settle();
    assertThat(test.engine().search().heapBytes()).isZero();
    assertThat(test.engine().search().summary().indexes()).isEqualTo(6);
  }
}
