// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.Value;

/** The operator {@code $unset}: removes a field, or sets an array element to null. */
final class Unset extends Modifier {
  static final Unset INSTANCE = new Unset();

  private Unset() {}

  @Override
  Value apply(Value old, UpdateRun run) {
    return Value.MISSING;
  }

  /** An element that is null already is set to null again. */
  @Override
  boolean rewrites(Value old) {
    return !old.isMissing();
  }

  @Override
  boolean creates() {
    return false;
  }

  @Override
  WhenBlocked whenBlocked(Value blocker, UpdateRun run) {
    return WhenBlocked.IGNORE;
  }
}
