// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.syntax.SearchSyntax;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.define.SearchIndexChanges;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.searchindex.SearchCounts;
import io.tapdb.engine.searchindex.SearchEvents;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.engine.searchindex.SearchSettings;
import io.tapdb.engine.searchindex.VersionStatus;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.search.index.Directories;
import io.tapdb.search.index.HeapDirectories;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** An engine with a collection, Lucene on the heap, small bounds, and an indexer run by hand. */
final class SearchedEngine {
  static final String TEXT = "{mappings: {fields: {t: {type: 'string'}}}}";
  static final String VECTORS =
      "{fields: [{type: 'vector', path: 'v', numDimensions: 2, similarity: 'euclidean'},"
          + " {type: 'filter', path: 't'}]}";
  static final int OVERLAY_RECORDS = 8;
  static final long REFRESH_MILLIS = 1000;

  final TestEngine test;
  final HeapDirectories directories = new HeapDirectories();
  final List<SearchEvents.Kind> events = new ArrayList<>();
  final SearchIndexChanges changes = new SearchIndexChanges(TestEngine.COLL);
  private final SearchCounts counts = new SearchCounts();
  private long millis;
  private int ids;

  /** An engine that needs a flush now and then, with files on the heap. */
  SearchedEngine() {
    this.test = new TestEngine();
    start(directories, OVERLAY_RECORDS);
  }

  /** An engine with room for the versions and changes of some hundred writes, and these files. */
  SearchedEngine(Directories files) {
    this.test =
        new TestEngine(
            new StoreSettings(1 << 24, 1 << 26, 1 << 27, 0, 0), (Executor) Runnable::run);
    start(files, 4 * OVERLAY_RECORDS);
  }

  private void start(Directories files, int overlayRecords) {
    test.search =
        new SearchIndexes.Setup(
            new LuceneFiles(files, 64 << 20),
            new SearchSettings(overlayRecords, 1 << 20, 4 << 20, 1, REFRESH_MILLIS, 2000, 10),
            (kind, collection, index, detail) -> events.add(kind),
            counts);
    test.restart();
    test.create("{}");
  }

  void create(String name, String definition) {
    String type =
        definition.startsWith("{fields") ? SearchSyntax.VECTOR_TYPE : SearchSyntax.TEXT_TYPE;
    define(
        changes.create(
            List.of(
                new SearchIndexEntry(
                    "id" + ids++, name, type, Json.parse(definition), 0, 0, 0, 0))));
  }

  void update(String name, String definition) {
    define(
        changes.update(
            new SearchIndexChanges.Choice(name, null),
            SearchSyntax.TEXT_TYPE,
            Json.parse(definition),
            0));
  }

  void drop(String name) {
    define(changes.drop(new SearchIndexChanges.Choice(name, null)));
  }

  private <R> void define(WriteTask<R> change) {
    var unused =
        test.<R>await(
            listener ->
                test.engine()
                    .catalogChanges()
                    .submit(TestEngine.COLL, change, Operation.UNSTOPPABLE, listener));
  }

  /** Lets that much time pass, and gives each index one turn. */
  boolean work(long afterMillis) {
    millis += afterMillis;
    return test.engine().search().work(millis);
  }

  /** Makes everything stable, and lets the indexer index it, commit and fall idle. */
  void settle() {
    test.engine().maintenance().advanceStable(test.engine().published());
    for (int i = 0; i < 3; i++) {
      boolean more = work(10 * REFRESH_MILLIS);
      while (more) {
        more = work(0);
      }
    }
  }

  QueryCursor open(String stages, ReadAt at) {
    AggregateRequest request = TestEngine.pipeline(stages, Value.MISSING).withAt(at);
    return test.engine().reads().aggregate(request, Operation.UNSTOPPABLE);
  }

  List<String> aggregate(String stages, ReadAt at) {
    return test.drain(open(stages, at));
  }

  static String text(String word) {
    return "{$search: {text: {path: 't', query: '" + word + "'}}}";
  }

  /** The newest documents with that word, by the index {@code default}. */
  List<String> found(String word) {
    return aggregate("[" + text(word) + "]", ReadAt.NEWEST);
  }

  long count(String name) {
    DocWriter all = new DocWriter();
    counts.write(all);
    return all.build().get(name).int64();
  }

  CollectionEntry collection() {
    return test.engine().databases().catalog().find(TestEngine.COLL);
  }

  List<VersionStatus> status(String name) {
    return test.engine().search().status(collection(), collection().searchIndex(name));
  }
}
