// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.text.TextSearch;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.RecordIdSet;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;

/**
 * Returns the documents that have any of the terms, each with its score.
 *
 * <p>The scores in the keys of all terms are added up in one snapshot, before the first document is
 * read. If the sums would take too much memory, only the records are collected. Then, or if the
 * data has changed since, a document is scored by its text.
 *
 * @param bounds those of the fields before and after the text
 * @param termAt the position of the term in a key; its score follows it
 * @param memoryBytes the limit for the sums
 */
record TextScores(TextSearch search, FieldBounds bounds, int termAt, long memoryBytes)
    implements PlanNode {
  /** The most that a sum takes, in its table and in that of the scan which drops duplicates. */
  private static final int SUM_BYTES = 96;

  @Override
  public String stage() {
    return "TEXT_OR";
  }

  @Override
  public void describe(DocWriter into) {
    // its input says everything
  }

  /** One scan of all terms; it runs in place of a scan for each only if there are too many sums. */
  @Override
  public List<PlanNode> inputs() {
    return List.of(bounds.withTerms(termAt, search.indexTerms()).scan());
  }

  @Override
  public boolean keepsPlaces() {
    return true;
  }

  @Override
  public Stage open(ScanContext context) {
    return new Scoring(this, context);
  }

  private static final class Scoring extends Stage {
    private final TextScores node;
    private final ScanContext context;
    private boolean hasBegun;

    /** The records with any of the terms that have not been returned yet. */
    private PrimitiveIterator.OfLong records = LongStream.empty().iterator();

    /** Stays empty if the sums take too much memory. */
    private ScoreSums sums = new ScoreSums();

    /** The timestamp of the snapshot for which the sums hold. */
    private long summedAt;

    Scoring(TextScores node, ScanContext context) {
      super(node, List.of(node.inputs().getFirst().open(context)));
      this.node = node;
      this.context = context;
    }

    @Override
    protected boolean advance(Row row) {
      if (!hasBegun) {
        context.inOneSnapshot(() -> sum(row));
        hasBegun = true;
      }
      while (records.hasNext()) {
        row.recordId = records.nextLong();
        context.tick();
        stats.docsExamined++;
        Doc document = context.document(row.recordId);
        if (document == null) {
          continue;
        }
        double score = score(row.recordId, document);
        // a document that has lost all terms meanwhile scores nothing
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
      summedAt = context.timestamp();
      boolean fits = true;
      for (String term : node.search.indexTerms()) {
        try (Stage keys = node.bounds.withTerms(node.termAt, List.of(term)).scan().open(context)) {
          while (fits && keys.next(row)) {
            addKey(row, all);
            long bytes = (long) all.size() * SUM_BYTES;
            fits = bytes <= node.memoryBytes && memory(context).tryResize(bytes);
          }
          input().stats().keysExamined += keys.keysExamined();
        }
        if (!fits) {
          memory(context).resize(0);
          collect(row);
          return;
        }
      }
      sums = all;
      long[] recordIds = all.recordIds();
      records = Arrays.stream(recordIds).iterator();
      memory(context).resize(all.heldBytes() + (long) Long.BYTES * recordIds.length);
    }

    /** Finds the records without their scores. */
    private void collect(Row row) {
      RecordIdSet all = new RecordIdSet(memory(context));
      while (input().next(row)) {
        all.add(row.recordId);
      }
      records = LongStream.generate(all.ascending()).takeWhile(id -> id != 0).iterator();
    }

    private void addKey(Row row, ScoreSums all) {
      if (!KeyReader.canRestore(row.types)) {
        all.addUnknown(row.recordId);
        return;
      }
      KeyReader values = new KeyReader(row.key, row.types);
      for (int i = 0; i <= node.termAt; i++) {
        values.next(row.index.fields().get(i).descending());
      }
      all.add(row.recordId, Numbers.toDouble(values.next(false)));
    }

    private double score(long recordId, Doc document) {
      OptionalDouble sum =
          context.timestamp() == summedAt ? sums.get(recordId) : OptionalDouble.empty();
      return sum.orElseGet(() -> node.search.score(document));
    }
  }
}
