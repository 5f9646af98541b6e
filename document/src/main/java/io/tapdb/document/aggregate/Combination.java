// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.List;

/** The formula of a {@link Fusion}: what the inputs have found of a document makes its score. */
interface Combination {
  /**
   * What one input has found of a document.
   *
   * @param rank its place in that input, from 1
   * @param score missing if the input gives none
   * @param details of that score; missing if the input gives none
   * @param range of all scores of that input
   */
  record Hit(long rank, Value score, Value details, Normalization.Range range) {}

  /**
   * The score of a document.
   *
   * @param hits for each input; null where it has not found the document
   */
  double score(Doc row, List<Hit> hits, Variables variables);

  /** Writes the fields of {@code scoreDetails} that describe the formula. */
  void describe(DocWriter details);

  /**
   * Writes the fields of {@code scoreDetails} for one input.
   *
   * @param hit null if the input has not found the document
   */
  void describe(FusionInput input, Hit hit, DocWriter details);
}
