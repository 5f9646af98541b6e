// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.schema;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.SearchScope;
import io.tapdb.search.cost.MeteredSearcher;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.similarities.Similarity;

/**
 * How one definition maps records to Lucene's documents, and how it answers queries. Thread-safe.
 */
public interface IndexSchema extends AutoCloseable {
  /**
   * The documents of a record as one block: embedded ones first, the root last; or none. The caller
   * adds the {@link RecordField} to each. The result depends on nothing but the record, and a name
   * always has the same type of field. If this or Lucene throws, the record is left out.
   */
  List<Document> documents(Doc record);

  /**
   * Tells the names of the fields that an index has when it is opened, before any record is mapped.
   * A schema that bounds its fields goes on from there.
   */
  default void opened(Collection<String> fieldNames) {}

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
