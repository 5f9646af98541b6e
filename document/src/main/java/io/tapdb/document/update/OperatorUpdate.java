// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;

/**
 * An update by operators such as {@code $set}: two trees of paths, one for existing and one for new
 * documents.
 */
final class OperatorUpdate implements Update {
  private final FieldsNode onUpdate;
  private final FieldsNode onInsert;
  private final boolean needsMatchedIndex;
  private final Operation operation;

  OperatorUpdate(UpdateTree tree, Operation operation) {
    this.operation = operation;
    this.onUpdate = tree.freeze(false);
    this.onInsert = tree.hasOnlyOnInsert() ? tree.freeze(true) : onUpdate;
    this.needsMatchedIndex = tree.hasMatched();
  }

  @Override
  public Doc apply(Doc old, UpdateContext context) {
    FieldsNode tree = context.inserting() ? onInsert : onUpdate;
    Value was = Value.of(old);
    Value now;
    boolean rewritten;
    try (UpdateRun run = new UpdateRun(old, context, operation)) {
      now = tree.apply(was, run);
      rewritten = run.hasRewritten();
    }
    if (now == was || now.sameBytes(was)) {
      return rewritten ? new DocWriter(old.length()).copyAll(old).build() : old;
    }
    if (now.length() > context.limits().maxBytes()) {
      throw UpdateRun.tooLarge(context);
    }
    return now.doc();
  }

  @Override
  public Doc diff(Doc before, Doc after) {
    Doc diff = DiffWriter.along(onUpdate, before, after);
    return diff != null && diff.isEmpty() ? EqualDiff.along(onUpdate, Value.of(after)) : diff;
  }

  @Override
  public boolean isReplacement() {
    return false;
  }

  @Override
  public boolean needsMatchedIndex() {
    return needsMatchedIndex;
  }
}
