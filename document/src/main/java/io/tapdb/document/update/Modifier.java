// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/** An update operator with its argument, for one path. Immutable. */
abstract class Modifier {
  /** How to react when the path leads through a value that is neither document nor array. */
  enum WhenBlocked {
    IGNORE,
    REFUSE_TO_CREATE,
    REFUSE_TO_TRAVERSE
  }

  /**
   * Returns the new value of the field.
   *
   * @param old the old value, {@link Value#MISSING} when the field does not exist
   * @return {@link Value#MISSING} to remove the field or not to create it
   */
  abstract Value apply(Value old, UpdateRun run);

  /** Whether MongoDB counts its work on that value as a change even if the result is equal. */
  boolean rewrites(Value old) {
    return false;
  }

  /** Whether it creates the field if it does not exist, rather than only changing existing ones. */
  boolean creates() {
    return true;
  }

  /** Whether its change of an array is recorded as the elements added at the end. */
  boolean hasAppended(Doc before, Doc after) {
    return false;
  }

  WhenBlocked whenBlocked(Value blocker, UpdateRun run) {
    return creates() ? WhenBlocked.REFUSE_TO_CREATE : WhenBlocked.REFUSE_TO_TRAVERSE;
  }

  /**
   * The nesting depth that the argument adds to the value; called only if the operator creates
   * fields.
   */
  int nesting(Value now) {
    return 0;
  }
}
