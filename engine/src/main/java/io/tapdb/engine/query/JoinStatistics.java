// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Stage;
import java.util.Set;
import java.util.TreeSet;

/** What one stage of an explained pipeline has read of other collections. */
final class JoinStatistics {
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
