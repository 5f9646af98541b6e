// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Nesting;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;

/**
 * The operator {@code $rename}, as two modifiers: one removes the field at the old path, the other
 * sets it at the new one.
 *
 * <p>Both read the document before the update, so their order does not matter; no other operator
 * may change either path.
 */
final class Rename {
  private Rename() {}

  static void addTo(UpdateTree tree, Operand operand) {
    if (!operand.value().isString()) {
      throw Operand.bad("The 'to' field for $rename must be a string: " + operand);
    }
    String target = operand.value().string();
    if (target.indexOf('\0') >= 0) {
      throw new TapdbException(
          AnyErrorCode.of(9867600),
          "The 'to' field for $rename cannot contain an embedded null byte");
    }
    FieldPath from = UpdatePaths.check(operand.path());
    FieldPath to = UpdatePaths.check(target);
    if (from.text().equals(to.text())) {
      throw Operand.bad("The source and target field for $rename must differ: " + operand);
    }
    if (from.overlaps(to)) {
      throw Operand.bad(
          "The source and target field for $rename must not be on the same path: " + operand);
    }
    requireFixed(from, "source");
    requireFixed(to, "destination");
    tree.add(to.text(), new Put(from));
    tree.add(from.text(), new Take());
  }

  private static void requireFixed(FieldPath path, String which) {
    if (UpdatePaths.isDynamic(path)) {
      throw Operand.bad("The " + which + " field for $rename may not be dynamic: " + path);
    }
  }

  private static void refuseArray(String which, boolean isInArray, UpdateRun run) {
    if (isInArray) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "The "
              + which
              + " field cannot be an array element, '"
              + run.path()
              + "' in doc with "
              + ValueSummary.identity(run.root())
              + " leads through an array");
    }
  }

  /** The modifier at the old path. */
  private static final class Take extends Modifier {
    @Override
    Value apply(Value old, UpdateRun run) {
      if (!old.isMissing()) {
        refuseArray("source", run.insideArray(), run);
      }
      return Value.MISSING;
    }

    @Override
    boolean creates() {
      return false;
    }
  }

  /** The modifier at the new path. */
  private static final class Put extends Modifier {
    private final FieldPath from;

    Put(FieldPath from) {
      this.from = from;
    }

    @Override
    Value apply(Value old, UpdateRun run) {
      Value value = run.before(from);
      if (value.isMissing()) {
        return old;
      }
      refuseArray("destination", run.insideArray(), run);
      return !old.isMissing() && BsonOrder.equal(old, value) ? old : value;
    }

    @Override
    WhenBlocked whenBlocked(Value blocker, UpdateRun run) {
      if (run.before(from).isMissing()) {
        return WhenBlocked.IGNORE;
      }
      refuseArray("destination", run.insideArray() || blocker.isArray(), run);
      return WhenBlocked.REFUSE_TO_CREATE;
    }

    @Override
    int nesting(Value now) {
      return Nesting.of(now);
    }
  }
}
