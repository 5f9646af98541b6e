// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Metadata;
import java.util.Set;

/**
 * The parts of a filter that work only with an index of their own, and the rules for where they may
 * stand.
 *
 * @param text the {@code $text}, or null
 * @param near the {@code $near}, or null
 */
public record SearchFilters(TextFilter text, NearFilter near) {
  private static final SearchFilters NONE = new SearchFilters(null, null);

  /**
   * Finds them.
   *
   * @throws TapdbException if there are several, or one is where it may not be
   */
  public static SearchFilters of(Filter filter) {
    return NONE.with(filter, true, false);
  }

  /**
   * Adds those of one part.
   *
   * @param required whether every matching document matches this part
   */
  private SearchFilters with(Filter part, boolean required, boolean negated) {
    if (part instanceof PathFilter) {
      return this;
    }
    if (part instanceof TextFilter found) {
      refuseIf(text != null, "Too many text expressions");
      refuseIf(negated, "text expression not allowed in nor");
      return new SearchFilters(found, near).checked();
    }
    if (part instanceof NearFilter found) {
      refuseIf(near != null, "Too many geoNear expressions");
      refuseIf(!required, "geo $near must be top-level expr");
      return new SearchFilters(text, found).checked();
    }
    SearchFilters all = this;
    for (Filter child : part.children()) {
      all = all.with(child, required && part instanceof And, negated || part instanceof Nor);
    }
    return all;
  }

  private SearchFilters checked() {
    refuseIf(text != null && near != null, "text and geoNear not allowed in same query");
    return this;
  }

  private static void refuseIf(boolean wrong, String message) {
    if (wrong) {
      throw LeafOperators.bad(message);
    }
  }

  public boolean isEmpty() {
    return text == null && near == null;
  }

  static TapdbException nearNotAllowed() {
    return new TapdbException(
        QueryErrorCode.NEAR_NOT_ALLOWED,
        "$geoNear, $near, and $nearSphere are not allowed in this context, as these operators"
            + " require sorting geospatial data. If you do not need sort, consider using"
            + " $geoWithin instead.");
  }

  /**
   * Refuses metadata that a query with these parts does not produce.
   *
   * @param read what the query or its pipeline reads
   */
  public void checkAvailable(Set<Metadata> read) {
    requireIf(read.contains(Metadata.TEXT_SCORE), text, "text score");
    requireIf(read.contains(Metadata.GEO_NEAR_DISTANCE), near, "$geoNear distance");
    requireIf(read.contains(Metadata.GEO_NEAR_POINT), near, "$geoNear point");
    checkScores(read, text);
  }

  /**
   * Refuses {@code score} and {@code scoreDetails} for rows that have none. The metadata of search
   * indexes is simply missing then, as in MongoDB before 8.3.
   */
  public static void checkNoScores(Set<Metadata> read) {
    checkScores(read, null);
  }

  private static void checkScores(Set<Metadata> read, TextFilter text) {
    requireIf(read.contains(Metadata.SCORE), text, "score");
    requireIf(read.contains(Metadata.SCORE_DETAILS), null, "scoreDetails");
  }

  private static void requireIf(boolean read, Filter source, String name) {
    if (read && source == null) {
      throw new TapdbException(
          QueryErrorCode.META_NOT_AVAILABLE,
          "query requires " + name + " metadata, but it is not available");
    }
  }
}
