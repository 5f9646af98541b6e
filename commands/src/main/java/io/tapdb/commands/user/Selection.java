// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.user;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.replica.auth.account.AccountFields;
import io.tapdb.replica.auth.account.Restrictions;
import io.tapdb.replica.identity.QualifiedName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The users or roles that the first field of {@code usersInfo} or {@code rolesInfo} asks for.
 *
 * @param isAll whether it asks for all of a database instead of naming them
 * @param database that database; empty for all
 */
record Selection(boolean isAll, String database, List<QualifiedName> names) {
  /** The most that the rows of a reply may take. */
  private static final int MAX_BYTES = 16 << 20;

  static Selection of(Doc command, String kind, String database) {
    Value asked = Arguments.lenient(command).first();
    if (asked.isNumber() || asked.sameBytes(Value.TRUE)) {
      return new Selection(true, database, List.of());
    }
    if (kind.equals("user")
        && asked.isDocument()
        && Arguments.lenient(asked.doc()).flag("forAllDBs", false)) {
      return new Selection(true, "", List.of());
    }
    List<Value> each =
        asked.isArray() ? AccountFields.elements(asked, command.firstName()) : List.of(asked);
    return new Selection(
        false,
        database,
        each.stream().map(name -> AccountFields.name(name, kind, database)).distinct().toList());
  }

  /**
   * The rows for the stored documents that it selects, ordered by database and name.
   *
   * @param row gives null for a document that is left out
   */
  Collection<Doc> rows(StoredDocuments stored, Namespace collection, UnaryOperator<Doc> row) {
    Map<String, Doc> rows = new TreeMap<>();
    AtomicLong bytes = new AtomicLong();
    Consumer<Doc> add =
        document -> {
          Doc shown = row.apply(document);
          if (shown != null) {
            checkSize(bytes.addAndGet(shown.length()));
            rows.put(document.get("_id").string(), shown);
          }
        };
    if (isAll) {
      stored.forEachOf(collection, database, add);
    }
    names.stream()
        .map(name -> stored.find(collection, name.id()))
        .filter(Objects::nonNull)
        .forEach(add);
    return rows.values();
  }

  static void checkSize(long bytes) {
    if (bytes > MAX_BYTES) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "the reply would be larger than 16 MB; ask for fewer at a time");
    }
  }

  /** An array with one array for each user or role that has restrictions. */
  static Value restrictions(List<Restrictions> all) {
    DocWriter array = DocWriter.array();
    all.forEach(each -> array.add(each.shown()));
    return array.buildArray();
  }
}
