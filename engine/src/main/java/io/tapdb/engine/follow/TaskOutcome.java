// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.Namespace;
import io.tapdb.engine.link.FailedChange;
import io.tapdb.engine.link.LinkRow;

/**
 * What one attempt at a batch did.
 *
 * @param status what has to happen next
 * @param row the link's row afterwards
 * @param type for a finished or failed task, {@code INSERT}, {@code UPDATE}, {@code DELETE}, {@code
 *     MIXED}, {@code COMPARE} or the name of a DDL command; null if there was no task
 * @param namespace the collection of the task's first change; null if there was none
 * @param operations how many changes or copied documents the task took
 * @param failure why the task failed; null unless the status is {@link Status#FAILED}
 */
public record TaskOutcome(
    Status status,
    LinkRow row,
    String type,
    Namespace namespace,
    int operations,
    FailedChange failure) {

  /** What has to happen next. */
  public enum Status {
    /** The row covers the whole batch. */
    DONE,
    /** A part has been written; the same batch has to be given again. */
    MORE,
    /** The next change cannot be made, and nothing was written: try again, or skip it. */
    FAILED,
    /** The entries have been written, but the digest differs: ask for the documents. */
    DIFFERS,
    /** The batch does not continue the row: ask again from the row's position. */
    GAP,
    /** The row's state is not {@link LinkState#ENABLED}; nothing was written. */
    HALTED,
    /** The target has been dropped, or no longer names the link; nothing was written. */
    GONE
  }

  static TaskOutcome without(Status status, LinkRow row) {
    return new TaskOutcome(status, row, null, null, 0, null);
  }
}
