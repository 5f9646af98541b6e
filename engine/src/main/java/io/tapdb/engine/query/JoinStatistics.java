// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Namespace;
import io.tapdb.document.aggregate.Search;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What one stage of an explained pipeline has searched, and read of other collections. */
final class JoinStatistics {
  private static final int MAX_SEARCHES = 16;

  private record Searched(Namespace collection, Doc argument, Doc trace) {}

  private final List<Searched> searches = new ArrayList<>();
  private final Set<String> indexes = new TreeSet<>();
  private boolean joined;
  private long keys;
  private long documents;
  private long scans;

  /** Adds a plan that is about to run. */
  void planned(PlanNode plan) {
    joined = true;
    if (plan.scansCollection()) {
      scans++;
    } else if (plan.index() != null) {
      indexes.add(plan.index().name());
    }
    plan.inputs().forEach(this::planned);
  }

  /** Adds a plan that has run. */
  void ran(Stage stage) {
    keys += stage.keysExamined();
    documents += stage.docsExamined();
  }

  /** Adds the scan that built a hash table, if it read anything. */
  void hashed(long documentsRead) {
    scans += documentsRead > 0 ? 1 : 0;
    documents += documentsRead;
  }

  /** Whether a search should be traced. A join runs the same one for each of its documents. */
  boolean lacks(Namespace collection, Search search) {
    Value argument = Value.of(search.argument());
    return searches.size() < MAX_SEARCHES
        && searches.stream()
            .noneMatch(
                known ->
                    known.collection.equals(collection)
                        && argument.sameBytes(Value.of(known.argument)));
  }

  void searched(Namespace collection, Search search, Doc trace) {
    searches.add(new Searched(collection, search.argument(), trace));
  }

  /** Writes nothing for a stage without a search. */
  void writeSearches(DocWriter into) {
    if (!searches.isEmpty()) {
      into.putDocs("searches", searches.stream().map(Searched::trace).toList());
    }
  }

  /** Writes nothing for a stage that has read no other collection. */
  void write(DocWriter into) {
    if (joined) {
      into.putCount("totalDocsExamined", documents)
          .putCount("totalKeysExamined", keys)
          .putCount("collectionScans", scans)
          .putTexts("indexesUsed", indexes);
    }
  }
}
