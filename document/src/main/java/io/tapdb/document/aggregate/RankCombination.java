// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.List;
import java.util.stream.IntStream;

/** {@code $rankFusion}: reciprocal rank fusion, the sum of weight / (60 + rank). */
record RankCombination(List<FusionInput> inputs) implements Combination {
  private static final double RANK_OFFSET = 60;

  @Override
  public double score(Doc row, List<Hit> hits, Variables variables) {
    // a compensated sum, so that the same ranks in other inputs make the same score
    return IntStream.range(0, hits.size())
        .filter(i -> hits.get(i) != null)
        .mapToDouble(i -> inputs.get(i).weight() * (1 / (RANK_OFFSET + hits.get(i).rank())))
        .sum();
  }

  @Override
  public void describe(DocWriter details) {
    details.put("description", "the sum of weight / (60 + rank) over the input pipelines:");
  }

  @Override
  public void describe(FusionInput input, Hit hit, DocWriter details) {
    if (hit == null) {
      details.put("rank", "NA");
      return;
    }
    details.put("rank", Value.intOrLong(hit.rank())).put("weight", input.weight());
    if (hit.details().isDocument()) {
      details.copyAll(hit.details().doc());
    } else {
      details.put("value", hit.score()).put("details", Value.array(Doc.EMPTY));
    }
  }
}
