// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Nesting;
import io.tapdb.document.bson.Value;
import java.util.function.LongSupplier;

/**
 * Facts about a document, collected in one pass over its top level.
 *
 * @param id the first {@code _id}, or {@link Value#MISSING}
 * @param ids the number of {@code _id} fields
 * @param hasIdFirst whether the first field is {@code _id}
 * @param hasEmptyTimestamp whether a field other than {@code _id} is {@code Timestamp(0, 0)}
 * @param depth the nesting depth
 */
record DocumentShape(Value id, int ids, boolean hasIdFirst, boolean hasEmptyTimestamp, int depth) {

  static DocumentShape of(Doc document) {
    Value id = Value.MISSING;
    int ids = 0;
    boolean idFirst = false;
    boolean emptyTimestamp = false;
    int deepest = 0;
    FieldCursor field = document.fields();
    for (int i = 0; field.next(); i++) {
      byte type = field.type();
      if (field.nameIs(DocumentRules.ID)) {
        idFirst |= i == 0;
        id = ids++ == 0 ? field.value() : id;
      } else if (type == BsonTypes.TIMESTAMP) {
        emptyTimestamp |= isEmptyTimestamp(field);
      }
      if (type == BsonTypes.DOCUMENT
          || type == BsonTypes.ARRAY
          || type == BsonTypes.CODE_WITH_SCOPE) {
        deepest = Math.max(deepest, Nesting.of(field.value()));
      }
    }
    return new DocumentShape(id, ids, idFirst, emptyTimestamp, deepest + 1);
  }

  private static boolean isEmptyTimestamp(FieldCursor field) {
    return field.type() == BsonTypes.TIMESTAMP && field.value().int64() == 0;
  }

  /**
   * A copy of the document that begins with this {@code _id} instead of its own, and has its empty
   * timestamps replaced. If the {@code _id} is missing, the copy has none.
   */
  static Doc withIdFirst(Doc document, Value id, LongSupplier timestamps) {
    DocWriter writer = new DocWriter(document.length() + id.length() + 6);
    writer.put(DocumentRules.ID, id);
    FieldCursor field = document.fields();
    while (field.next()) {
      if (field.nameIs(DocumentRules.ID)) {
        continue;
      }
      if (isEmptyTimestamp(field)) {
        writer.putTimestamp(field.name(), timestamps.getAsLong());
      } else {
        writer.copy(field);
      }
    }
    return writer.build();
  }
}
