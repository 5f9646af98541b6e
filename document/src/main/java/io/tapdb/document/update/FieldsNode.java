// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldNameTable;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A node whose children are fields by name or array elements by index.
 *
 * <p>Existing fields are updated in place; new ones are added at the end in the order of {@link
 * FieldCreationOrder}.
 */
final class FieldsNode implements PathNode {
  private static final int MAX_PADDING = 1_500_000;

  /** The part of a path for the array index that the filter matched. */
  static final String MATCHED = "$";

  private final FieldNameTable names;
  private final int[] indexes;
  private final PathNode[] nodes;
  private final PathNode matched;
  private final boolean hasPaddedIndexes;

  /** A node with these children; the one named {@link #MATCHED} is for the matched index. */
  FieldsNode(NavigableMap<String, PathNode> children) {
    this.matched = children.get(MATCHED);
    List<String> parts = new ArrayList<>(children.keySet());
    parts.remove(MATCHED);
    this.names = new FieldNameTable(parts);
    this.nodes = new PathNode[parts.size()];
    this.indexes = new int[parts.size()];
    boolean padded = false;
    for (int i = 0; i < nodes.length; i++) {
      String part = parts.get(i);
      nodes[i] = children.get(part);
      indexes[i] = FieldPath.arrayIndex(part);
      padded |= !part.equals(FieldPath.withoutLeadingZeros(part));
    }
    this.hasPaddedIndexes = padded;
  }

  NavigableMap<String, PathNode> children() {
    NavigableMap<String, PathNode> children = new TreeMap<>(FieldCreationOrder.INSTANCE);
    for (int i = 0; i < nodes.length; i++) {
      children.put(names.get(i), nodes[i]);
    }
    if (matched != null) {
      children.put(MATCHED, matched);
    }
    return children;
  }

  /** Whether a child is for the array index that the filter matched. */
  boolean hasMatched() {
    return matched != null;
  }

  /** The node for a field or array element, or null. */
  PathNode child(FieldCursor field) {
    int i = names.find(field);
    return i >= 0 ? nodes[i] : matched;
  }

  @Override
  public Value apply(Value old, UpdateRun run) {
    run.meter().pass(old.length());
    if (matched != null) {
      return withMatchedIndex(run).apply(old, run);
    }
    return switch (old.type()) {
      case BsonTypes.MISSING -> create(run);
      case BsonTypes.DOCUMENT -> inDocument(old, run);
      case BsonTypes.ARRAY -> withPlainIndexes(run).inArray(old, run);
      default -> {
        refuse(old, run);
        yield old;
      }
    };
  }

  private FieldsNode withMatchedIndex(UpdateRun run) {
    int index = run.context().matchedIndex();
    if (index < 0) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "The positional operator did not find the match needed from the query.");
    }
    NavigableMap<String, PathNode> children = children();
    children.remove(MATCHED);
    String part = Integer.toString(index);
    PathNode present = children.get(part);
    run.enter(part);
    children.put(part, present == null ? matched : PathMerge.merge(present, matched, run));
    run.leave();
    return new FieldsNode(children);
  }

  /** The same node with leading zeros removed from indexes. */
  private FieldsNode withPlainIndexes(UpdateRun run) {
    if (!hasPaddedIndexes) {
      return this;
    }
    NavigableMap<String, PathNode> plain = new TreeMap<>(FieldCreationOrder.INSTANCE);
    children()
        .forEach(
            (part, node) -> {
              String index = FieldPath.withoutLeadingZeros(part);
              run.enter(index);
              plain.merge(index, node, (a, b) -> PathMerge.merge(a, b, run));
              run.leave();
            });
    return new FieldsNode(plain);
  }

  private Value create(UpdateRun run) {
    DocEdits edits = null;
    for (int i = 0; i < nodes.length; i++) {
      Value now = applyTo(i, Value.MISSING, run);
      if (!now.isMissing()) {
        edits = edits == null ? new DocEdits(Doc.EMPTY) : edits;
        edits.append(names.get(i), now);
      }
    }
    return edits == null ? Value.MISSING : Value.of(edits.build());
  }

  private Value applyTo(int i, Value old, UpdateRun run) {
    run.enter(names.get(i));
    Value now = nodes[i].apply(old, run);
    run.leave();
    if (old.isMissing() && !now.isMissing()) {
      run.grow(names.get(i).length());
    }
    return now;
  }

  private Value inDocument(Value old, UpdateRun run) {
    DocEdits edits = null;
    boolean[] found = new boolean[nodes.length];
    int left = nodes.length;
    FieldCursor field = old.doc().fields();
    while (left > 0 && field.next()) {
      int i = names.find(field);
      if (i < 0 || found[i]) {
        continue;
      }
      found[i] = true;
      left--;
      Value was = field.value();
      Value now = applyTo(i, was, run);
      if (now != was) {
        edits = edits == null ? new DocEdits(old.doc()) : edits;
        edits.replace(field, now);
      }
    }
    for (int i = 0; left > 0 && i < nodes.length; i++) {
      Value now = found[i] ? Value.MISSING : applyTo(i, Value.MISSING, run);
      if (!now.isMissing()) {
        edits = edits == null ? new DocEdits(old.doc()) : edits;
        edits.append(names.get(i), now);
      }
    }
    if (edits == null) {
      return old;
    }
    run.checkSize(edits);
    return Value.of(edits.build());
  }

  private Value inArray(Value old, UpdateRun run) {
    int next = 0;
    for (int i = 0; i < nodes.length; i++) {
      if (indexes[i] < 0) {
        nodes[i].blocked(names.get(i), old, run);
      }
    }
    while (next < nodes.length && indexes[next] < 0) {
      next++;
    }
    DocEdits edits = null;
    int count = 0;
    FieldCursor element = old.doc().fields();
    while (isIndex(next) && element.next()) {
      if (count == indexes[next]) {
        Value was = element.value();
        Value now = applyToElement(next++, was, run);
        if (now != was) {
          edits = edits == null ? new DocEdits(old.doc()) : edits;
          edits.replace(element, now);
        }
      }
      count++;
    }
    if (isIndex(next)) {
      edits = beyondEnd(next, count, edits == null ? new DocEdits(old.doc()) : edits, run);
    }
    if (edits == null || edits.isUnchanged()) {
      return old;
    }
    run.checkSize(edits);
    return Value.array(edits.build());
  }

  private boolean isIndex(int i) {
    return i < nodes.length && indexes[i] >= 0;
  }

  private Value applyToElement(int i, Value old, UpdateRun run) {
    run.enter(indexes[i]);
    Value now = nodes[i].apply(old, run);
    run.leave();
    return ElementsNode.filled(old, now);
  }

  private DocEdits beyondEnd(int from, int size, DocEdits edits, UpdateRun run) {
    int count = size;
    for (int i = from; isIndex(i); i++) {
      run.enter(indexes[i]);
      Value now = nodes[i].apply(Value.MISSING, run);
      run.leave();
      if (now.isMissing()) {
        continue;
      }
      if (indexes[i] - count > MAX_PADDING) {
        throw new TapdbException(
            ErrorCode.CANNOT_BACKFILL_ARRAY,
            "can't backfill more than " + MAX_PADDING + " elements");
      }
      while (count < indexes[i]) {
        long before = edits.size();
        edits.appendElement(count++, Value.NULL);
        run.grow(edits.size() - before);
        run.meter().pass(0);
      }
      edits.appendElement(count++, now);
      run.checkSize(edits);
    }
    return edits;
  }

  private void refuse(Value blocker, UpdateRun run) {
    for (int i = 0; i < nodes.length; i++) {
      nodes[i].blocked(names.get(i), blocker, run);
    }
  }

  @Override
  public void blocked(String part, Value blocker, UpdateRun run) {
    for (PathNode node : nodes) {
      node.blocked(part, blocker, run);
    }
    if (matched != null) {
      matched.blocked(part, blocker, run);
    }
  }

  @Override
  public String examplePath() {
    return nodes.length > 0 ? nodes[0].examplePath() : matched.examplePath();
  }
}
