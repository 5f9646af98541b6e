// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import java.util.stream.Stream;
import org.apache.lucene.search.CollectionStatistics;
import org.apache.lucene.search.TermStatistics;
import org.apache.lucene.search.similarities.Similarity;
import org.apache.lucene.util.SmallFloat;
import org.apache.lucene.util.UnicodeUtil;

/**
 * The similarity {@code stableTfl}. It guesses the rarity of a term from its length, and not from
 * the index, so a score is the same on all members and after any writes.
 */
final class TermLengthSimilarity extends Similarity {
  private static final double SATURATION = 1.2;
  private static final double CHANCE_OF_TERM = 0.00781;
  private static final double BITS_OF_LETTER = 0.917;
  private static final double SMOOTHING = 0.05;

  @Override
  public SimScorer scorer(float boost, CollectionStatistics field, TermStatistics... terms) {
    double[] chances = Stream.of(terms).mapToDouble(TermLengthSimilarity::chance).toArray();
    return new SimScorer() {
      @Override
      public float score(float frequency, long norm) {
        int length = SmallFloat.byte4ToInt((byte) norm);
        double rarity = 0;
        for (double chance : chances) {
          double inDocument = 1 - Math.pow(1 - chance, length);
          rarity += Math.log(1 + (1 - inDocument + SMOOTHING) / (inDocument + SMOOTHING));
        }
        return (float) (boost * rarity * (1 - SATURATION / (frequency + SATURATION)));
      }
    };
  }

  /** How likely any one word is this term. */
  private static double chance(TermStatistics term) {
    return CHANCE_OF_TERM * Math.pow(2, -BITS_OF_LETTER * UnicodeUtil.codePointCount(term.term()));
  }
}
