// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.sort.KeyedDoc;
import io.tapdb.document.sort.Sorter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * One run of a {@link Fusion}. It sorts what the inputs find by {@code _id}, which brings the hits
 * of a document together, and then the documents by their scores. Both sorts can spill.
 */
final class FusionRun {
  private static final int HIT_BYTES = 64;

  private final Fusion fusion;
  private final StageContext context;
  private final Variables variables;
  private final List<Normalization.Range> ranges = new ArrayList<>();

  FusionRun(Fusion fusion, StageContext context) {
    this.fusion = fusion;
    this.context = context;
    this.variables = new Variables(context.operation());
  }

  /**
   * The fused rows.
   *
   * @param reader runs an input pipeline
   */
  Rows fuse(Function<Pipeline, Rows> reader) {
    try (Sorter byId = context.sorter(0);
        Sorter byScore = context.sorter(0)) {
      for (FusionInput input : fusion.inputs()) {
        try (Rows rows = reader.apply(input.withMetadata(fusion.withDetails()))) {
          collect(input, rows, byId);
        }
      }
      try (Rows hits = byId.sorted()) {
        combine(hits, byScore);
      }
      return byScore.sorted();
    }
  }

  private void collect(FusionInput input, Rows rows, Sorter byId) {
    int index = ranges.size();
    ranges.add(new Normalization.Range());
    byte[] lastKey = null;
    long count = 0;
    long rank = 0;
    for (Doc row = rows.next(); row != null; row = rows.next()) {
      pass(row);
      count++;
      byte[] key = input.order() == null ? null : input.order().keyOf(row);
      rank = key != null && Arrays.equals(key, lastKey) ? rank : count;
      lastKey = key;
      Value score = input.scored() ? Metadata.SCORE.of(row) : Value.MISSING;
      ranges.get(index).add(score.isMissing() ? 0 : score.float64());
      Doc hit =
          new DocWriter(row.length() + HIT_BYTES)
              .put("i", index)
              .put("n", rank)
              .put("s", score)
              .put("d", fusion.withDetails() ? Metadata.SCORE_DETAILS.of(row) : Value.MISSING)
              .put("r", row)
              .build();
      byId.add(new KeyedDoc(Collation.SIMPLE.keyOf(idOf(row)), hit));
    }
  }

  /** Counts the work on a row, and the memory of a large one and its copy. */
  private void pass(Doc row) {
    variables.countStep();
    variables.meter().pass(row.length());
    if (row.length() >= MemoryClaim.STEP_BYTES) {
      context.operation().memory().growReusable(2L * row.length(), "a row of a pipeline");
    }
  }

  /** The rows of a view may have none. */
  private static Value idOf(Doc row) {
    Value id = row.get("_id");
    return id.isMissing() ? Value.NULL : id;
  }

  private void combine(Rows sorted, Sorter byScore) {
    Doc next = sorted.next();
    while (next != null) {
      Doc row = next.get("r").doc();
      Value id = idOf(row);
      Combination.Hit[] hits = new Combination.Hit[ranges.size()];
      variables.countBytes(hits.length);
      for (; next != null && BsonOrder.equal(idOf(next.get("r").doc()), id); next = sorted.next()) {
        pass(next);
        int index = next.get("i").int32();
        // of the rows of a view that have the same _id, the first counts
        if (hits[index] == null) {
          hits[index] =
              new Combination.Hit(
                  next.get("n").int64(),
                  next.get("s").detached(),
                  next.get("d").detached(),
                  ranges.get(index));
        }
      }
      byScore.add(scored(row, id, Arrays.asList(hits)));
    }
  }

  private KeyedDoc scored(Doc row, Value id, List<Combination.Hit> hits) {
    Value score = Value.of(fusion.combination().score(row, hits, variables));
    Doc scored = Metadata.SCORE.attach(row.detached(), score);
    if (fusion.withDetails()) {
      scored = Metadata.SCORE_DETAILS.attach(scored, details(score, hits));
    }
    KeyWriter key = new KeyWriter();
    fusion.collation().write(key, score, true);
    return new KeyedDoc(fusion.collation().write(key, id, false).end().toByteArray(), scored);
  }

  private Value details(Value score, List<Combination.Hit> hits) {
    DocWriter details = new DocWriter().put("value", score);
    fusion.combination().describe(details);
    details.openArray("details");
    for (int i = 0; i < hits.size(); i++) {
      FusionInput input = fusion.inputs().get(i);
      details.addOpen().put("inputPipelineName", input.name());
      fusion.combination().describe(input, hits.get(i), details);
      ValueLimits.checkBytes(details.close().size());
    }
    variables.countBytes(details.size());
    return Value.of(details.close().build());
  }
}
