// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.function.UnaryOperator;

/** Replaces the first array on a path of a document and copies everything else. */
record PathRewrite(FieldPath path, UnaryOperator<Value> replacement) {
  Doc apply(Doc document) {
    return document(document, 0);
  }

  private Doc document(Doc document, int part) {
    DocWriter writer = new DocWriter(document.length());
    FieldCursor field = document.fields();
    while (field.next()) {
      if (field.nameIs(path.part(part))) {
        writer.put(path.part(part), value(field.value(), part + 1));
      } else {
        writer.copy(field);
      }
    }
    return writer.build();
  }

  private Value value(Value value, int part) {
    if (value.isArray()) {
      return replacement.apply(value);
    }
    return value.isDocument() && part < path.size() ? Value.of(document(value.doc(), part)) : value;
  }
}
