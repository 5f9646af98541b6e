// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A set or a node, as a tool sends commands to it. */
public interface Endpoint {
  /**
   * Runs a command and returns its reply.
   *
   * @throws TapdbException if the command fails, or no member answers
   */
  Doc run(String database, Doc command);

  /** Runs a command that writes; it fails if a statement or the write concern does. */
  default void write(String database, Doc command) {
    checkWritten(run(database, command));
  }

  /** Throws the first error in a reply that has {@code ok: 1}. */
  static void checkWritten(Doc reply) {
    List<Doc> errors = documents(reply.get("writeErrors"));
    if (reply.has("writeConcernError")) {
      errors.add(reply.get("writeConcernError").doc());
    }
    if (!errors.isEmpty()) {
      throw error(errors.getFirst());
    }
  }

  /** The exception for a document with {@code code} and {@code errmsg}. */
  static TapdbException error(Doc failure) {
    ErrorCode code = failure.has("code") ? ErrorCode.of(failure.get("code").int32()) : null;
    return new TapdbException(
        code == null ? ErrorCode.OPERATION_FAILED : code, failure.get("errmsg").string());
  }

  /** Runs a command of the {@code admin} database on each member that holds data. */
  default void runOnMembers(Doc command) {
    var unused = run("admin", command);
  }

  /** Runs a command that has no fields but its name, on the {@code admin} database. */
  default Doc admin(String name) {
    return run("admin", new DocWriter().put(name, 1).build());
  }

  /** All documents of a command that returns a cursor. */
  default List<Doc> all(String database, Doc command) {
    List<Doc> all = new ArrayList<>();
    forEach(database, command, all::add);
    return all;
  }

  /** The same, one batch at a time. */
  default void forEach(String database, Doc command, Consumer<Doc> each) {
    Doc cursor = run(database, command).get("cursor").doc();
    documents(cursor.get("firstBatch")).forEach(each);
    while (cursor.get("id").int64() != 0) {
      String namespace = cursor.get("ns").string();
      DocWriter more =
          new DocWriter()
              .put("getMore", cursor.get("id"))
              .put("collection", namespace.substring(namespace.indexOf('.') + 1));
      cursor = run(database, more.build()).get("cursor").doc();
      documents(cursor.get("nextBatch")).forEach(each);
    }
  }

  /** All documents of a small collection. */
  default List<Doc> documentsOf(Namespace namespace) {
    return all(namespace.database(), new DocWriter().put("find", namespace.collection()).build());
  }

  /** The documents in an array; none if the value is missing. */
  static List<Doc> documents(Value array) {
    List<Doc> documents = new ArrayList<>();
    FieldCursor each = (array.isArray() ? array.doc() : Doc.EMPTY).fields();
    while (each.next()) {
      if (!each.value().isDocument()) {
        throw new TapdbException(ErrorCode.TYPE_MISMATCH, each.value() + " is not a document");
      }
      documents.add(each.value().doc());
    }
    return documents;
  }
}
