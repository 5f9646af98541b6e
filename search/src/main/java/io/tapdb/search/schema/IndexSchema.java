// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.schema;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.search.cost.MeteredSearcher;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.similarities.Similarity;

/**
 * How one definition maps records to Lucene's documents, and how it answers queries. Thread-safe.
 */
public interface IndexSchema extends AutoCloseable {
  /**
   * The documents of a record as one block: embedded ones first, the root last. The caller adds the
   * {@link RecordField} to each. A name always has the same type of field. Fields beyond the bounds
   * are noted as {@link Omissions}. If this or Lucene throws, all fields are left out.
   */
  List<Document> documents(Doc record);

  /**
   * Makes the {@link #documents} of records that share a bound on their fields. Used by one thread
   * at a time.
   *
   * @param overlay whether they go into one segment on the heap, and not into the files
   */
  default Function<Doc, List<Document>> mapper(boolean overlay) {
    return this::documents;
  }

  /**
   * Counts the fields of the live documents against the bound, and no others.
   *
   * @param files has all records that were mapped for the files
   * @return how many paths no longer count
   */
  default int recount(IndexReader files) throws IOException {
    return 0;
  }

  /** Some records that lack a field for which there is room since the last {@link #recount}. */
  default Set<Long> mendable(IndexReader files, int most) throws IOException {
    return Set.of();
  }

  /**
   * Is raised whenever the schema or one of its analyzers makes other fields or terms of the same
   * record. Files of an earlier revision are searched and written until their replacement is built.
   */
  default int revision() {
    return 1;
  }

  /** The fields whose recall is measured. */
  List<VectorField> vectors();

  /** The analyzer for writing. */
  Analyzer analyzer();

  /** The similarity for writing and searching. */
  default Similarity similarity() {
    return IndexSearcher.getDefaultSimilarity();
  }

  /** Sets the codec and the merge policy, if Lucene's own do not fit. */
  default void configure(IndexWriterConfig config, WriterUse use) {}

  /**
   * Runs a query.
   *
   * @param searcher has exactly the records of the snapshot as its live documents, in no particular
   *     order. It belongs to this query, which closes its cost with the hits or before.
   * @throws TapdbException if the query does not fit the definition
   */
  Hits search(SearchQuery query, MeteredSearcher searcher, SearchScope scope) throws IOException;

  /** Closes the analyzers. */
  @Override
  default void close() {}
}
