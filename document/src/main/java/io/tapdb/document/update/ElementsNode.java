// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A node whose children are array elements chosen by filter: all of them for {@code $[]}, the
 * matching ones for {@code $[name]}.
 */
final class ElementsNode implements PathNode {
  /**
   * The update of the elements that one filter matches.
   *
   * @param filter chooses the elements
   * @param node the update of each of them
   */
  record Selection(ArrayFilter filter, PathNode node) {}

  /** Each element may match another combination of filters. */
  private static final int MAX_MERGED = 64;

  private final List<Selection> selections;

  ElementsNode(List<Selection> selections) {
    this.selections = List.copyOf(selections);
  }

  List<Selection> selections() {
    return selections;
  }

  @Override
  public Value apply(Value old, UpdateRun run) {
    if (old.isMissing()) {
      throw mustExist(run.path());
    }
    if (!old.isArray()) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "Cannot apply array updates to non-array element "
              + run.lastPart()
              + ": "
              + ValueSummary.value(old));
    }
    DocEdits edits = null;
    Map<BitSet, PathNode> merged = new HashMap<>(0);
    FieldCursor element = old.doc().fields();
    for (int index = 0; element.next(); index++) {
      Value was = element.value();
      run.enter(index);
      run.meter().pass(was.length());
      PathNode node = nodeFor(was, merged, run);
      Value now = node == null ? was : filled(was, node.apply(was, run));
      run.leave();
      if (now != was) {
        edits = edits == null ? new DocEdits(old.doc()) : edits;
        edits.replace(element, now);
        run.checkSize(edits);
      }
    }
    return edits == null ? old : Value.array(edits.build());
  }

  /** The new value of an array element: a removed element becomes null. */
  static Value filled(Value old, Value now) {
    if (!now.isMissing()) {
      return now;
    }
    return old.type() == BsonTypes.NULL ? old : Value.NULL;
  }

  private PathNode nodeFor(Value element, Map<BitSet, PathNode> merged, UpdateRun run) {
    if (selections.size() == 1) {
      Selection only = selections.getFirst();
      return only.filter().matches(element) ? only.node() : null;
    }
    BitSet matching = new BitSet();
    for (int i = 0; i < selections.size(); i++) {
      matching.set(i, selections.get(i).filter().matches(element));
    }
    if (matching.isEmpty()) {
      return null;
    }
    if (merged.size() >= MAX_MERGED) {
      merged.clear();
    }
    return merged.computeIfAbsent(
        matching,
        set ->
            set.stream()
                .mapToObj(i -> selections.get(i).node())
                .reduce((a, b) -> PathMerge.merge(a, b, run))
                .orElseThrow());
  }

  private static TapdbException mustExist(String path) {
    return new TapdbException(
        ErrorCode.BAD_VALUE,
        "The path '" + path + "' must exist in the document in order to apply array updates.");
  }

  @Override
  public void blocked(String part, Value blocker, UpdateRun run) {
    throw mustExist(run.path() + "." + part);
  }

  @Override
  public String examplePath() {
    return selections.getFirst().node().examplePath();
  }
}
