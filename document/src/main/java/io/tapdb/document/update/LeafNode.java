// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;

/**
 * The end of a path, where an operator changes the value.
 *
 * @param path the whole path as written
 * @param parts the number of its parts, which is the depth of the document that contains the value
 * @param modifier the operator with its argument
 */
record LeafNode(String path, int parts, Modifier modifier) implements PathNode {
  @Override
  public Value apply(Value old, UpdateRun run) {
    Value now = modifier.apply(old, run);
    run.meter().pass((long) old.length() + now.length());
    if (modifier.rewrites(old)) {
      run.noteRewrite();
    }
    if (now == old || now.sameBytes(old)) {
      return old;
    }
    if (modifier.creates() && !now.isMissing()) {
      checkStorable(now, run);
    }
    run.grow(now.length() - old.length());
    return now;
  }

  private void checkStorable(Value value, UpdateRun run) {
    DocumentRules.checkDepth(parts + modifier.nesting(value), run.context().limits());
    if (path.charAt(0) == '$' && !run.context().inserting()) {
      String top = path.indexOf('.') < 0 ? path : path.substring(0, path.indexOf('.'));
      throw DocumentRules.dollarPrefixed(top);
    }
  }

  @Override
  public void blocked(String part, Value blocker, UpdateRun run) {
    run.meter().pass(0);
    switch (modifier.whenBlocked(blocker, run)) {
      case IGNORE -> {}
      case REFUSE_TO_CREATE ->
          throw new TapdbException(
              ErrorCode.PATH_NOT_VIABLE,
              "Cannot create field '"
                  + part
                  + "' in element "
                  + ValueSummary.field(run.lastPart(), blocker));
      case REFUSE_TO_TRAVERSE ->
          throw new TapdbException(
              ErrorCode.PATH_NOT_VIABLE,
              "Cannot use the part ("
                  + part
                  + ") of ("
                  + path
                  + ") to traverse the element ("
                  + ValueSummary.field(run.lastPart(), blocker)
                  + ")");
    }
  }

  @Override
  public String examplePath() {
    return path;
  }
}
