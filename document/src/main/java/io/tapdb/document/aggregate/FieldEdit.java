// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ValueLimits;

/** Sets or removes the value at a path of a document. */
final class FieldEdit {
  private FieldEdit() {}

  /**
   * A copy of the document and its metadata with a new value at the path. Values on the path that
   * are not documents are replaced by documents.
   *
   * @param value missing to remove the field
   */
  static Doc set(Doc document, FieldPath path, Value value) {
    ValueLimits.checkBytes((long) document.length() + value.length());
    return Metadata.carry(document, edit(document, path, ValueLimits.checkNesting(value)));
  }

  private static Doc edit(Doc document, FieldPath path, Value value) {
    // copies only what remains: $unwind replaces a large array by one element after the other
    DocEdits edits = new DocEdits(document);
    boolean found = false;
    FieldCursor field = document.fields();
    while (field.next()) {
      if (field.nameIs(path.first())) {
        edits.replace(field, found ? Value.MISSING : inside(field.value(), path, value));
        found = true;
      }
    }
    Value added = found ? Value.MISSING : inside(Value.MISSING, path, value);
    if (!added.isMissing()) {
      edits.append(path.first(), added);
    }
    return edits.build();
  }

  private static Value inside(Value before, FieldPath path, Value value) {
    if (path.isLast()) {
      return value;
    }
    if (value.isMissing() && !before.isDocument()) {
      return before;
    }
    return Value.of(edit(before.isDocument() ? before.doc() : Doc.EMPTY, path.rest(), value));
  }

  /** Like {@link #set}, but sets the value in each element of an array on the path. */
  static Doc setThroughArrays(Doc document, FieldPath path, Value value) {
    return path.isLast()
        ? set(document, path, value)
        : set(
            document,
            FieldPath.of(path.first()),
            inEach(document.get(path.first()), path.rest(), value));
  }

  private static Value inEach(Value before, FieldPath path, Value value) {
    if (!before.isArray()) {
      return Value.of(
          setThroughArrays(before.isDocument() ? before.doc() : Doc.EMPTY, path, value));
    }
    DocWriter array = DocWriter.array();
    FieldCursor element = before.doc().fields();
    while (element.next()) {
      Value edited = inEach(element.value(), path, value);
      ValueLimits.checkBytes((long) array.size() + edited.length());
      array.add(edited);
    }
    return array.buildArray();
  }
}
