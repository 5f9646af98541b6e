// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/**
 * How deep the diff of an update goes: along the paths of its operators, so that the oplog says
 * which fields they changed; elsewhere as deep as makes it small.
 */
final class OperatorDiff {
  private OperatorDiff() {}

  /**
   * The diff of a field or array element; null to record its new value.
   *
   * @param paths the paths at the document or array that contains it, or null
   * @param was the old value
   */
  static Doc below(PathNode paths, FieldCursor now, Value was) {
    PathNode node = null;
    if (paths instanceof FieldsNode fields) {
      node = fields.child(now);
    } else if (paths instanceof ElementsNode elements && elements.selections().size() == 1) {
      node = elements.selections().getFirst().node();
    }
    return node == null ? DiffWriter.within(was, now.value()) : at(node, was, now.value());
  }

  private static Doc at(PathNode node, Value was, Value is) {
    boolean arrays = was.isArray() && is.isArray();
    if (node instanceof LeafNode leaf) {
      return arrays && leaf.modifier().hasAppended(was.doc(), is.doc())
          ? ArrayDiff.along(null, was.doc(), is.doc())
          : null;
    }
    if (was.isDocument() && is.isDocument()) {
      return DiffWriter.along(node, was.doc(), is.doc());
    }
    return arrays ? ArrayDiff.along(node, was.doc(), is.doc()) : null;
  }
}
