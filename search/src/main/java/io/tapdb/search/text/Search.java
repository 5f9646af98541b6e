// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.cost.SearchCost;
import io.tapdb.search.text.query.Fields;
import io.tapdb.search.text.query.Translator;
import java.io.IOException;
import org.apache.lucene.search.Query;

/** One request on one snapshot of an index. */
record Search(
    Translator.Index index,
    TextRequest request,
    MeteredSearcher searcher,
    SearchScope scope,
    Translator translator)
    implements AutoCloseable {
  /** The level of its hits. */
  Level level() {
    return index.levels().at(request.scope());
  }

  /** The fields of that level. */
  Fields fields() {
    return new Fields(index.definition(), level(), searcher.getIndexReader(), cost());
  }

  SearchCost cost() {
    return searcher.cost();
  }

  /** The query for the documents of a facet, or for the hits if that is null. */
  Query query(String facet) throws IOException {
    return translator.query(request.operator(), fields(), facet);
  }

  @Override
  public void close() {
    translator.close();
    cost().close();
  }
}
