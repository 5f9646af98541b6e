// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.write.TransactionParts;
import java.util.List;

/** Oplog entries as clients read them, with what MongoDB logs and members derive for themselves. */
public final class ShownEntries {
  private static final Value COMMAND = Value.of("c");
  private static final String OPERATIONS = "applyOps";
  private static final String ID_INDEX = "idIndex";

  private ShownEntries() {}

  /** The rows for a logged entry: one, unless it is a large transaction. */
  static List<Doc> of(byte[] logged) {
    return TransactionParts.of(new Doc(logged)).stream().map(ShownEntries::completed).toList();
  }

  private static Doc completed(Doc operation) {
    if (!creates(operation)) {
      return operation;
    }
    Doc command = operation.get("o").doc();
    if (!command.has(OPERATIONS)) {
      return with(operation, "o", Value.of(withIdIndex(command)));
    }
    DocWriter all = DocWriter.array();
    FieldCursor each = command.get(OPERATIONS).doc().fields();
    while (each.next()) {
      all.add(completed(each.value().doc()));
    }
    return with(operation, "o", Value.of(with(command, OPERATIONS, all.buildArray())));
  }

  /** Whether it is a {@code create}, or a transaction with one. */
  private static boolean creates(Doc operation) {
    if (!operation.get("op").sameBytes(COMMAND)) {
      return false;
    }
    Doc command = operation.get("o").doc();
    Value operations = command.get(OPERATIONS);
    FieldCursor each = (operations.isArray() ? operations.doc() : Doc.EMPTY).fields();
    while (each.next()) {
      if (creates(each.value().doc())) {
        return true;
      }
    }
    return "create".equals(command.firstName());
  }

  private static Doc with(Doc document, String name, Value value) {
    DocWriter changed = new DocWriter(document.length() + 128);
    FieldCursor field = document.fields();
    while (field.next()) {
      changed.put(field.name(), field.nameIs(name) ? value : field.value());
    }
    return changed.build();
  }

  /** A logged {@code create} with the index on {@code _id}, by which Meteor recognises one. */
  public static Doc withIdIndex(Doc create) {
    if (create.has(ID_INDEX)
        || create.has(ViewEntry.VIEW_ON)
        || create.has(CollectionEntry.CLUSTERED_INDEX)) {
      return create;
    }
    DocWriter shown = new DocWriter().copyAll(create).open(ID_INDEX);
    shown.put("v", 2).open("key").put("_id", 1).close().put("name", IndexEntry.ID_NAME);
    return shown.put("collation", create.get("collation")).close().build();
  }
}
