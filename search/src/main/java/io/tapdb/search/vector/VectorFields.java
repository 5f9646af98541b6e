// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.vector.Embedding;
import io.tapdb.document.search.vector.Nearest;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.document.search.vector.VectorQuery;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.schema.Omissions;
import io.tapdb.search.schema.WriterUse;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.lucene104.Lucene104Codec;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.Query;

/** The vector fields of an index of either type: how they are written and searched. Thread-safe. */
public final class VectorFields {
  private final Map<String, VectorField> byPath = new HashMap<>();

  public VectorFields(List<VectorField> fields) {
    fields.forEach(field -> byPath.put(field.path(), field));
  }

  /** Adds the value at the path of a field if it is a vector that fits, and the first such. */
  public void add(Document into, String path, Value value, Omissions omissions) {
    VectorField field = byPath.get(path);
    Embedding vector = Embedding.in(value);
    String misfit = vector == null ? null : field.misfit(vector);
    if (misfit != null) {
      omissions.add(path, misfit);
    } else if (vector != null) {
      VectorColumn column = new VectorColumn(field, vector.type());
      if (into.getField(column.name()) == null) {
        into.add(column.of(vector));
      }
    }
  }

  /** Sets the formats of the fields, and the merge policy if some have graphs. */
  public void configure(IndexWriterConfig config, WriterUse use) {
    Map<String, KnnVectorsFormat> formats = new HashMap<>();
    int maxEdges = 0;
    for (VectorField field : byPath.values()) {
      for (BinaryVector.Type type : BinaryVector.Type.values()) {
        VectorColumn column = new VectorColumn(field, type);
        formats.put(column.name(), ColumnFormat.of(column, !use.overlay()));
      }
      maxEdges = Math.max(maxEdges, field.graph() == null ? 0 : field.graph().maxEdges());
    }
    if (!formats.isEmpty()) {
      config.setCodec(
          new Lucene104Codec() {
            @Override
            public KnnVectorsFormat getKnnVectorsFormatForField(String name) {
              return formats.get(name);
            }
          });
    }
    if (maxEdges > 0 && !use.overlay()) {
      config.setMergePolicy(new GraphMergePolicy(use.mergeBytes(), maxEdges));
    }
  }

  /**
   * Searches for an operator of {@code $search}.
   *
   * @param filter the documents that may be found; null for all
   * @return a query for this searcher alone, which matches the nearest with their scores
   */
  public Query query(Nearest nearest, Query filter, MeteredSearcher searcher, SearchScope scope)
      throws IOException {
    try (FilteredSearch search = begin(nearest, searcher, scope)) {
      return new NeighborQuery(
          search.documentsIn(filter == null ? Selection.ALL : Selection.of(filter, searcher)));
    }
  }

  /** Runs {@code $vectorSearch} on vectors that are not nested. */
  public Hits search(
      VectorQuery query, FilterPaths paths, MeteredSearcher searcher, SearchScope scope)
      throws IOException {
    if (query.scoreMode() != null) {
      throw mistake("nestedOptions needs a path below the nestedRoot of the index");
    }
    FilterScope records = new Records(paths, searcher, scope);
    try (FilteredSearch search = begin(query.nearest(), searcher, scope)) {
      search.require(query.filter(), records);
      search.require(query.parentFilter(), records);
      return new NeighborHits(search.best(), scope.operation());
    }
  }

  /** Checks that a query fits its field. */
  FilteredSearch begin(Nearest nearest, MeteredSearcher searcher, SearchScope scope) {
    VectorField field = byPath.get(nearest.path());
    if (field == null) {
      throw mistake(nearest.path() + " is not indexed as a vector");
    }
    String misfit = field.misfit(nearest.vector());
    if (misfit != null) {
      throw mistake("the query's vector does not fit the field " + field.path() + ": " + misfit);
    }
    return new FilteredSearch(field, nearest, searcher, scope);
  }

  static TapdbException mistake(String message) {
    return new TapdbException(ErrorCode.UNKNOWN_ERROR, message);
  }
}
