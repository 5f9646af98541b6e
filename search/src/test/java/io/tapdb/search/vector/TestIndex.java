// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryFixture;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.syntax.SearchSyntax;
import io.tapdb.search.Schemas;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.schema.IndexSchema;
import io.tapdb.search.schema.RecordField;
import io.tapdb.search.schema.WriterUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;

/** A vector index on the heap, with the collection that it belongs to. Merges end in the write. */
final class TestIndex implements SearchScope, AutoCloseable {
  /** A result of a search. */
  record Hit(long id, double score) {}

  private final IndexSchema schema;
  private final IndexWriter writer;
  private final TreeMap<Long, Doc> records = new TreeMap<>();
  private final WorkMeter meter = new WorkMeter(() -> {});
  private int scans;
  private int fetches;

  TestIndex(String definition) throws IOException {
    this(definition, 1L << 30);
  }

  TestIndex(String definition, long mergeBytes) throws IOException {
    this(definition, mergeBytes, new ByteBuffersDirectory());
  }

  TestIndex(String definition, long mergeBytes, Directory directory) throws IOException {
    schema = Schemas.of(SearchSyntax.vectorDefinition(Json.parse(definition)));
    IndexWriterConfig config = new IndexWriterConfig(schema.analyzer());
    config.setMergeScheduler(new SerialMergeScheduler());
    schema.configure(config, new WriterUse(false, mergeBytes));
    writer = new IndexWriter(directory, config);
  }

  /** An index of the vectors at the path v, with further options of that field. */
  static TestIndex of(int dimensions, String options) throws IOException {
    return new TestIndex(
        "{fields: [{type: 'filter', path: 'declared'}, {type: 'vector', path: 'v', numDimensions: "
            + dimensions
            + ", "
            + options
            + "}]}");
  }

  void put(long id, Doc record) throws IOException {
    records.put(id, record);
    List<Document> block = schema.documents(record);
    block.forEach(document -> RecordField.addTo(document, id));
    writer.updateDocuments(RecordField.term(id), block);
  }

  void remove(long id) throws IOException {
    records.remove(id);
    writer.deleteDocuments(RecordField.term(id));
  }

  /** Ends a segment, and merges. */
  void flush() throws IOException {
    writer.flush();
    writer.maybeMerge();
  }

  IndexWriter writer() {
    return writer;
  }

  Map<Long, Doc> records() {
    return records;
  }

  /** How often a search has read the whole collection. */
  int scans() {
    return scans;
  }

  /** How many single documents searches have read. */
  int fetches() {
    return fetches;
  }

  /** Searches the path v, unless the options name one. */
  List<Hit> search(Value vector, String options) throws IOException {
    return search(vector, Json.parse(options));
  }

  List<Hit> search(Value vector, Doc options) throws IOException {
    DocWriter stage = new DocWriter().copyAll(options).put("index", "i").put("queryVector", vector);
    Doc argument = (options.has("path") ? stage : stage.put("path", "v")).build();
    SearchQuery query = SearchSyntax.vectorQuery(argument, QueryFixture.context());
    List<Hit> found = new ArrayList<>();
    try (DirectoryReader reader = DirectoryReader.open(writer);
        Hits hits =
            schema.search(query, new MeteredSearcher(reader, schema.similarity(), this), this)) {
      while (hits.next()) {
        Doc row = hits.row(records.get(hits.recordId()));
        found.add(new Hit(hits.recordId(), Metadata.VECTOR_SEARCH_SCORE.of(row).float64()));
      }
    }
    return found;
  }

  static List<Long> ids(List<Hit> hits) {
    return hits.stream().map(Hit::id).toList();
  }

  static Value floats(float... elements) {
    return BinaryVector.ofFloats(elements).value();
  }

  static Value randomVector(RandomGenerator random, int dimensions) {
    float[] elements = new float[dimensions];
    for (int i = 0; i < dimensions; i++) {
      elements[i] = (float) random.nextGaussian();
    }
    return floats(elements);
  }

  @Override
  public Operation operation() {
    return new Operation() {
      @Override
      public void checkForInterrupt() {}

      @Override
      public WorkMeter meter() {
        return meter;
      }
    };
  }

  @Override
  public long wanted() {
    return 0;
  }

  @Override
  public Doc record(long recordId) {
    fetches++;
    return records.get(recordId);
  }

  @Override
  public long[] matching(Filter filter, int most) {
    scans++;
    long[] ids =
        records.keySet().stream()
            .filter(id -> filter.matches(records.get(id)))
            .mapToLong(id -> id)
            .toArray();
    return ids.length > most ? null : ids;
  }

  @Override
  public boolean isIndexed(Filter filter) {
    return Filters.dependencies(filter).overlaps("indexed");
  }

  @Override
  public <T> T derived(String collection, Object key, Function<List<Doc>, T> derive) {
    return derive.apply(List.of());
  }

  @Override
  public void close() throws IOException {
    writer.rollback();
    schema.close();
  }
}
