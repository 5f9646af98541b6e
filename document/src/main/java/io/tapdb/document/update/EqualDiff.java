// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.HashSet;
import java.util.Set;

/**
 * The diff of an update that counts as a change although the document stays as it was. It sets
 * values to what they are, since MongoDB refuses to replay an empty diff.
 */
final class EqualDiff {
  /** The size of the diff by which MongoDB records that a pipeline has left out the id. */
  private static final int REMOVED_ID_BYTES = 19;

  private EqualDiff() {}

  /** The diff after a pipeline; null where MongoDB records the whole document, as it is small. */
  static Doc ofId(Doc document) {
    Value id = document.get(DocumentRules.ID);
    return id.isMissing() || document.length() <= REMOVED_ID_BYTES + DiffWriter.WRAPPING
        ? null
        : new DocWriter().open("u").put(DocumentRules.ID, id).close().build();
  }

  /** The diff of a document or array after operators; null to record the whole value. */
  static Doc along(FieldsNode paths, Value value) {
    Doc diff = below(paths, value);
    return diff == null || diff.isEmpty() ? null : diff;
  }

  /** The same, but empty if no operator has written there. */
  private static Doc below(FieldsNode paths, Value value) {
    DocWriter updates = new DocWriter();
    DocWriter others = new DocWriter();
    Set<String> seen = new HashSet<>();
    FieldCursor field = value.doc().fields();
    while (field.next()) {
      PathNode node = paths.child(field);
      if (node == null) {
        continue;
      }
      String name = field.name();
      if (!seen.add(name) || name.indexOf(DiffWriter.REPLACEMENT_CHARACTER) >= 0) {
        return null;
      }
      Doc within = at(node, field.value());
      if (within == null && value.isArray()) {
        others.put("u" + name, field.value());
      } else if (within == null) {
        updates.copy(field);
      } else if (!within.isEmpty()) {
        others.put("s" + name, within);
      }
    }
    Doc updated = updates.build();
    Doc rest = others.build();
    return new DocWriter()
        .put("a", value.isArray() && !rest.isEmpty() ? Value.TRUE : Value.MISSING)
        .put("u", updated.isEmpty() ? Value.MISSING : Value.of(updated))
        .copyAll(rest)
        .build();
  }

  /** An array whose elements were chosen by a filter is recorded as a whole. */
  private static Doc at(PathNode node, Value value) {
    if (node instanceof LeafNode leaf) {
      return leaf.modifier().rewrites(value) ? null : Doc.EMPTY;
    }
    if (!value.isDocument() && !value.isArray()) {
      return Doc.EMPTY;
    }
    return node instanceof FieldsNode fields && !fields.hasMatched() ? below(fields, value) : null;
  }
}
