// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import static io.tapdb.tools.migrate.side.Bsons.at;
import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.isSet;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.catalog.Scope;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the entries of MongoDB's oplog as changes.
 *
 * @param earlier finds the entry with a timestamp
 */
record OplogEntries(Scope scope, Function<Long, Doc> earlier, Consumer<Change> changes) {
  /** A transaction counts at its last entry, which leads back to the others. */
  void read(Doc entry) {
    if (isUncommitted(entry)) {
      return;
    }
    long time = number(entry, "ts");
    Doc command = command(entry);
    if (command.has("commitTransaction") || (command.has("applyOps") && command.has("count"))) {
      // only the timestamps are kept: a transaction can have any size
      Deque<Long> parts = new ArrayDeque<>();
      long before = number(entry, "prevOpTime", "ts");
      while (before != 0) {
        Doc previous = earlier.apply(before);
        if (!isUncommitted(previous)) {
          break;
        }
        parts.addFirst(before);
        before = number(previous, "prevOpTime", "ts");
      }
      parts.forEach(each -> operation(time, earlier.apply(each)));
    }
    operation(time, entry);
  }

  private static Doc command(Doc entry) {
    return text(entry, "op").equals("c") ? part(entry, "o") : Doc.EMPTY;
  }

  private static boolean isUncommitted(Doc entry) {
    Doc command = command(entry);
    return isSet(command, "partialTxn") || isSet(command, "prepare");
  }

  private void operation(long time, Doc operation) {
    Namespace name = Scope.named(text(operation, "ns"));
    Value uuid = operation.get("ui");
    Doc body = part(operation, "o");
    if (name.isViewList()) {
      define(time, new Namespace(name.database(), ""));
      return;
    }
    switch (text(operation, "op")) {
      case "i" ->
          changes.accept(new Change(time, Change.Kind.INSERT, name, uuid, body.get("_id"), body));
      case "d" ->
          changes.accept(
              new Change(time, Change.Kind.DELETE, name, uuid, body.get("_id"), Doc.EMPTY));
      case "u" -> {
        Change.Kind kind = body.has("_id") ? Change.Kind.REPLACE : Change.Kind.UPDATE;
        changes.accept(new Change(time, kind, name, uuid, at(operation, "o2", "_id"), body));
      }
      case "c" -> readCommand(time, name.database(), uuid, body);
      default -> {}
    }
  }

  private void readCommand(long time, String database, Value uuid, Doc command) {
    String subject = text(command, command.firstName());
    switch (command.firstName()) {
      case "applyOps" ->
          elements(command, "applyOps", Value::doc).forEach(each -> operation(time, each));
      case "commitTransaction", "abortTransaction", "startIndexBuild", "dbCheck" -> {}
      case "create" ->
          changes.accept(
              Change.ofDefinition(time, Change.Kind.CREATE, Scope.named(database, subject), uuid));
      case "renameCollection" ->
          Change.ofRename(time, Scope.named(subject), Scope.named(text(command, "to")), uuid, scope)
              .forEach(changes);
      default -> define(time, Scope.named(database, subject));
    }
  }

  private void define(long time, Namespace name) {
    changes.accept(Change.ofDefinition(time, Change.Kind.DEFINE, name, Value.MISSING));
  }
}
