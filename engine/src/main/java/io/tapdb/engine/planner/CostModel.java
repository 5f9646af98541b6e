// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.Stage;

/**
 * What plans cost, in keys that are read from an index. Every choice between plans uses these
 * prices. Pure.
 */
final class CostModel {
  private static final double DOCUMENT = 1.5;
  private static final double SORTED_ROW = 0.25;
  private static final double CONDITION = 0.125;

  /** The price of a key or a document includes the test of so many conditions. */
  static final int FREE_CONDITIONS = 32;

  /**
   * What a plan has done so far.
   *
   * @param rows those that it has found, before any sort, skip or limit
   * @param rowsToFetch those of them whose documents it reads only after its sort and its skip
   * @param conditions those that its filters have tested beyond the free ones
   */
  record Work(long keys, long documents, long rows, long rowsToFetch, long conditions) {
    static Work of(Stage plan, long rows, long rowsToFetch) {
      long conditions = plan.conditionsTested(FREE_CONDITIONS);
      return new Work(plan.keysExamined(), plan.docsExamined(), rows, rowsToFetch, conditions);
    }

    /** The scan of a whole collection with a filter of so many conditions. */
    static Work ofScan(long documents, int filter) {
      return new Work(0, documents, documents, 0, documents * beyondFree(filter));
    }
  }

  private CostModel() {}

  /** The cost of reading so much. */
  static double ofReading(long keys, long documents) {
    return keys + DOCUMENT * documents;
  }

  /**
   * The cost of a plan. Even a sort of no rows has a price, so that a plan without one wins a tie.
   *
   * @param window decides how many of the rows to fetch are returned, and so are read
   */
  static double of(Work work, boolean sorts, SkipLimit window) {
    long fetched = Math.min(work.rowsToFetch, window.returnedOf(work.rows));
    return ofReading(work.keys, work.documents + fetched)
        + ofConditions(work.conditions)
        + (sorts ? SORTED_ROW * (work.rows + 1) : 0);
  }

  static double ofConditions(long tested) {
    return CONDITION * tested;
  }

  /** The cost of testing one row with a filter of so many conditions. */
  static double ofFilter(int conditions) {
    return ofConditions(beyondFree(conditions));
  }

  private static int beyondFree(int conditions) {
    return Math.max(0, conditions - FREE_CONDITIONS);
  }

  /**
   * So many keys stay within a budget, even if each is fetched, sorted, and tested with a filter of
   * so many conditions.
   */
  static long keysWithin(double budget, int filter) {
    return (long) (budget / (1 + DOCUMENT + SORTED_ROW + ofFilter(filter)));
  }

  /** The cost of some keys of a plan, if it has paid {@code cost} for {@code examined} of them. */
  static double ofKeys(double keys, double cost, long examined) {
    return keys * cost / Math.max(1, examined);
  }

  /**
   * The keys that a plan has examined and a better one might not.
   *
   * @param needed the most rows that the best conceivable plan has to find
   */
  static long waste(long examined, long rows, long needed) {
    return Math.max(0, examined - Math.min(rows, needed));
  }
}
