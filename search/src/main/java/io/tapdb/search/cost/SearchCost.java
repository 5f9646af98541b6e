// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.cost;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.search.SearchScope;

/** The work and the memory of one search, as its request pays for them. */
public final class SearchCost implements AutoCloseable {
  private static final int WORK_OF_CORNER = 4;

  private final SearchScope scope;
  private final QueryMemory.Part kept;
  private final QueryMemory.Part held;
  private long keptBytes;
  private long heldBytes;
  private long mostHeld;
  private boolean repeating;
  private int segment;
  private int corners;
  private int terms;

  public SearchCost(SearchScope scope) {
    this.scope = scope;
    kept = part("the terms and values of a search");
    held = part("the matches of a search in one segment");
  }

  public Operation operation() {
    return scope.operation();
  }

  public WorkMeter meter() {
    return scope.operation().meter();
  }

  /** Checks for interruption, between steps whose work nobody knows. */
  public void check() {
    scope.operation().checkForInterrupt();
  }

  /**
   * Memory that the caller closes.
   *
   * @param purpose completes "not enough memory for"
   */
  public QueryMemory.Part part(String purpose) {
    return scope.operation().queryMemory().part(purpose);
  }

  /** Charges a part of the query until the search ends, and counts the work to make it. */
  public void keep(long bytes) {
    meter().pass(bytes);
    kept.add(bytes);
    keptBytes += bytes;
  }

  /** The sum of what was {@linkplain #keep kept}. */
  public long keptBytes() {
    return keptBytes;
  }

  /** Notes one more term of the query, and returns their number. */
  public int countTerm() {
    return ++terms;
  }

  int terms() {
    return terms;
  }

  /** Notes a shape of the query: a place may be compared with each of its corners. */
  public void comparesWith(int cornersOfShape) {
    corners = Math.max(corners, cornersOfShape);
  }

  /** Counts the test of a place, or of a box around some. */
  void countPlace() {
    meter().count(WORK_OF_CORNER * (1L + corners));
  }

  /** Charges what Lucene builds for a segment, and drops when it turns to another. */
  void hold(int ofSegment, long bytes) {
    if (ofSegment != segment) {
      segment = ofSegment;
      heldBytes = 0;
    }
    heldBytes += bytes;
    mostHeld = repeating ? mostHeld : Math.max(mostHeld, heldBytes);
    held.resize(Math.min(heldBytes, mostHeld));
  }

  /**
   * Until {@link #release}, charges no more than the search of a segment has needed. To explain a
   * score, Lucene builds and drops the same again for each embedded document.
   */
  public void repeat() {
    repeating = true;
  }

  /** Gives back what a segment holds, once Lucene has returned from its segments. */
  public void release() {
    heldBytes = 0;
    repeating = false;
    held.close();
  }

  @Override
  public void close() {
    held.close();
    kept.close();
  }
}
