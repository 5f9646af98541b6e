// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.text.TextSearch;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.Stage;
import java.util.List;

/**
 * Returns the documents that have any of the terms, each with its score.
 *
 * <p>The scores in the keys of all terms are added up before the first document is read. If the
 * sums would take too much memory, or the data has changed since, a document is scored by its text.
 *
 * @param inputs the scan of each term, in the order of the terms
 * @param allTerms one scan of all terms, for when there are too many sums
 * @param scoreAt the position of the score in a key
 */
record TextScores(TextSearch search, List<PlanNode> inputs, IndexScan allTerms, int scoreAt)
    implements PlanNode {
  /** Their table then takes 32 MiB. */
  private static final int MOST_SUMS = 1 << 20;

  @Override
  public String stage() {
    return "TEXT_OR";
  }

  @Override
  public void describe(DocWriter into) {
    // its inputs say everything
  }

  @Override
  public Stage open(Reader reader) {
    return open(reader, MOST_SUMS);
  }

  Stage open(Reader reader, int mostSums) {
    return new Scoring(this, reader, mostSums);
  }

  private static final class Scoring extends Stage {
    private final TextScores node;
    private final Reader reader;
    private final int mostSums;
    private ScoreSums sums;
    private long[] recordIds;
    private int at;
    private long summedAt;

    /** Takes the place of the sums if there are too many. */
    private Stage unscored;

    Scoring(TextScores node, Reader reader, int mostSums) {
      super(node, node.inputs.stream().map(term -> term.open(reader)).toList());
      this.node = node;
      this.reader = reader;
      this.mostSums = mostSums;
    }

    @Override
    protected boolean advance(Row row) {
      if (sums == null && unscored == null) {
        sum(row);
      }
      while (nextRecord(row)) {
        stats.docsExamined++;
        Doc document = reader.document(row.recordId);
        double score = document == null ? 0 : score(row.recordId, document);
        if (score > 0) {
          row.index = null;
          row.key = null;
          row.document = Metadata.TEXT_SCORE.attach(document, Value.of(score));
          return true;
        }
      }
      return false;
    }

    private void sum(Row row) {
      ScoreSums all = new ScoreSums();
      summedAt = reader.timestamp();
      for (Stage term : inputs()) {
        while (term.next(row)) {
          if (all.size() == mostSums) {
            term.close();
            unscored = node.allTerms.open(reader);
            return;
          }
          all.add(row.recordId, scoreInKey(row));
        }
      }
      sums = all;
      recordIds = all.recordIds();
    }

    /** NaN if the key cannot be read. */
    private double scoreInKey(Row row) {
      if (!KeyReader.canRestore(row.types)) {
        return Double.NaN;
      }
      KeyReader values = new KeyReader(row.key, row.types);
      for (int i = 0; i < node.scoreAt; i++) {
        values.next(row.index.fields().get(i).descending());
      }
      return Numbers.toDouble(values.next(false));
    }

    private boolean nextRecord(Row row) {
      if (unscored != null) {
        return unscored.next(row);
      }
      if (at == recordIds.length) {
        return false;
      }
      reader.tick();
      row.recordId = recordIds[at++];
      return true;
    }

    private double score(long recordId, Doc document) {
      double sum = sums != null && reader.timestamp() == summedAt ? sums.get(recordId) : Double.NaN;
      return Double.isNaN(sum) ? node.search.score(document) : sum;
    }

    @Override
    public long keysExamined() {
      return super.keysExamined() + (unscored == null ? 0 : unscored.keysExamined());
    }

    @Override
    public long heldBytes() {
      long own = sums == null ? 0 : sums.heldBytes() + (long) Long.BYTES * recordIds.length;
      return own + super.heldBytes() + (unscored == null ? 0 : unscored.heldBytes());
    }

    @Override
    public void detach() {
      super.detach();
      if (unscored != null) {
        unscored.detach();
      }
    }

    @Override
    public void close() {
      super.close();
      if (unscored != null) {
        unscored.close();
      }
    }
  }
}
