// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.sort.SortPattern;
import java.util.List;

/**
 * The two fields by which a time series collection is ordered, and what follows for paths and
 * sorts.
 *
 * @param meta null if all measurements are one series
 */
public record SeriesFields(String time, String meta) {
  /** Whether a path is the meta field or lies below it. */
  public boolean isInMeta(String path) {
    return meta != null
        && path.startsWith(meta)
        && (path.length() == meta.length() || path.charAt(meta.length()) == '.');
  }

  /** Whether nothing but the meta field is read. */
  public boolean areInMeta(Dependencies needed) {
    return !needed.isWhole() && needed.paths().stream().allMatch(this::isInMeta);
  }

  /**
   * The direction of time in which the measurements of one series have an order, provided that it
   * compares strings as the collection does.
   *
   * @param sort null for any order; if it is computed, then from the meta field
   * @return 1 or -1; 0 if the order depends on other fields
   */
  public int direction(SortPattern sort) {
    int direction = 1;
    for (SortPattern.Part part : sort == null ? List.<SortPattern.Part>of() : sort.parts()) {
      String path = part.path().text();
      if (path.equals(time)) {
        direction = part.descending() ? -1 : 1;
      } else if (!isInMeta(path)
          && !(sort.isComputed() && path.equals(SetWindowFields.KEY_FIELD))) {
        return 0;
      }
    }
    return direction;
  }
}
