// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.search.text.query.Fields;
import io.tapdb.search.text.query.Translator;
import org.apache.lucene.search.IndexSearcher;

/**
 * One request on one snapshot of an index.
 *
 * @param memory holds the automata of its queries
 */
record Search(
    Translator.Index index,
    TextRequest request,
    IndexSearcher searcher,
    SearchScope scope,
    QueryMemory.Part memory) {
  /** The level of its hits. */
  Level level() {
    return index.levels().at(request.scope());
  }

  /** The fields of that level, for the request that now continues the search. */
  Fields fields() {
    return new Fields(
        index.definition(), level(), searcher.getIndexReader(), scope.operation().meter());
  }

  /** A translator for the documents of a facet, or for the hits if that is null. */
  Translator translator(String facet) {
    return new Translator(index, searcher, scope, memory, facet);
  }
}
