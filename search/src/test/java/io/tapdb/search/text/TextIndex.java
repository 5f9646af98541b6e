// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.SearchTrace;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.index.SingleReader;
import io.tapdb.search.schema.RecordField;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.store.ByteBuffersDirectory;

/**
 * An index on the heap for tests. The n-th document is record n, from 1. The records are written in
 * reverse and into several segments, so that no result can rest on Lucene's own order.
 */
final class TextIndex implements SearchScope, AutoCloseable {
  /** Some of the first records are segments of their own, as those just written are on a node. */
  private static final int SINGLES_BELOW = 30;

  final TextSchema schema;
  final Map<String, List<Doc>> collections = new HashMap<>();
  Operation operation = Operation.UNSTOPPABLE;
  long wanted;
  SearchTrace trace;

  private final List<Doc> records;
  private final IndexReader reader;

  TextIndex(String definition, String... documents) {
    this(definition, Stream.of(documents).map(Json::parse).toList());
  }

  TextIndex(String definition, List<Doc> records) {
    this(Json.parse(definition), records);
  }

  TextIndex(Doc definition, List<Doc> records) {
    this.records = records;
    schema = new TextSchema(TextDefinition.parse(definition));
    IndexWriterConfig config =
        new IndexWriterConfig(schema.analyzer())
            .setSimilarity(schema.similarity())
            .setMergePolicy(NoMergePolicy.INSTANCE);
    List<IndexReader> parts = new ArrayList<>();
    try (IndexWriter writer = new IndexWriter(new ByteBuffersDirectory(), config)) {
      for (int id = records.size(); id > 0; id--) {
        List<Document> block = schema.documents(record(id));
        for (Document document : block) {
          RecordField.addTo(document, id);
        }
        SingleReader single =
            id % 3 == 0 && id < SINGLES_BELOW && block.size() == 1
                ? SingleReader.of(block.getFirst(), schema)
                : null;
        if (single == null) {
          writer.addDocuments(block);
        } else {
          parts.add(single);
        }
        if (id == records.size() / 2 + 1) {
          writer.flush();
        }
      }
      parts.addFirst(DirectoryReader.open(writer));
      reader = new MultiReader(parts.toArray(IndexReader[]::new));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An index that maps all fields dynamically. */
  static TextIndex dynamic(String... documents) {
    return new TextIndex("{mappings: {dynamic: true}}", documents);
  }

  /** An index with one field, {@code a}. */
  static TextIndex ofField(String type, String... documents) {
    return new TextIndex("{mappings: {fields: {a: " + type + "}}}", documents);
  }

  Hits search(String request) {
    return search(Json.parse("{" + request + "}"));
  }

  Hits search(Doc request) {
    try {
      MeteredSearcher searcher = new MeteredSearcher(reader, schema.similarity(), this);
      return schema.search(TextRequest.parse(request, false), searcher, this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The records of the hits, in their order. */
  List<Integer> ids(String request) {
    List<Integer> ids = new ArrayList<>();
    try (Hits hits = search(request)) {
      while (hits.next()) {
        ids.add((int) hits.recordId());
      }
    }
    return ids;
  }

  /** The same in ascending order, as text. */
  String matches(String request) {
    return ids(request).stream().sorted().map(String::valueOf).collect(Collectors.joining(" "));
  }

  List<Doc> rows(String request) {
    List<Doc> rows = new ArrayList<>();
    try (Hits hits = search(request)) {
      while (hits.next()) {
        rows.add(hits.row(record(hits.recordId())));
      }
    }
    return rows;
  }

  List<Double> scores(String request) {
    return rows(request).stream().map(row -> Metadata.SEARCH_SCORE.of(row).float64()).toList();
  }

  Map<Long, Float> scoresByRecord(String request) {
    Map<Long, Float> scores = new HashMap<>();
    try (Hits hits = search(request)) {
      while (hits.next()) {
        Doc row = hits.row(record(hits.recordId()));
        scores.put(hits.recordId(), (float) Metadata.SEARCH_SCORE.of(row).float64());
      }
    }
    return scores;
  }

  /** The same for a query that Lucene runs by itself. */
  Map<Long, Float> scoresByRecord(Query query) throws IOException {
    IndexSearcher searcher = new IndexSearcher(reader);
    searcher.setSimilarity(schema.similarity());
    Map<Long, Float> scores = new HashMap<>();
    for (ScoreDoc hit : searcher.search(query, records.size()).scoreDocs) {
      scores.put(RecordField.of(reader, hit.doc), hit.score);
    }
    return scores;
  }

  Doc meta(String request) {
    try (Hits hits = search(request)) {
      return hits.meta();
    }
  }

  void refuses(String request, String reason) {
    assertThatThrownBy(() -> rows(request))
        .isInstanceOf(TapdbException.class)
        .hasMessageContaining(reason);
  }

  @Override
  public Operation operation() {
    return operation;
  }

  @Override
  public SearchTrace trace() {
    return trace;
  }

  @Override
  public long wanted() {
    return wanted;
  }

  @Override
  public Doc record(long recordId) {
    return records.get((int) recordId - 1);
  }

  @Override
  public long[] matching(Filter filter, int most) {
    return LongStream.rangeClosed(1, records.size())
        .filter(id -> filter.matches(record(id)))
        .toArray();
  }

  @Override
  public <T> T derived(String collection, Object key, Function<List<Doc>, T> derive) {
    return derive.apply(collections.getOrDefault(collection, List.of()));
  }

  @Override
  public void close() throws IOException {
    reader.close();
    schema.close();
  }
}
