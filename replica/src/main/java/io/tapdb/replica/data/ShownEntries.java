// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.IdleOptions;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.TransactionParts;
import io.tapdb.replica.identity.Identity;
import java.util.AbstractList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Oplog entries as clients read them: in MongoDB's shapes, so that its tools can replay them.
 * Members and links read the entries as they are logged.
 */
final class ShownEntries {
  private static final String OPERATIONS = "applyOps";

  /** The fields of an entry that an operation within one lacks. */
  private static final String[] STAMP = {"ts", "t", "v", "wall", "rid", LinkMark.FIELD};

  private static final Value COMMAND = Value.of("c");
  private static final Value NO_USER = Identity.uidOf(null);

  /** Settings of the set, also raised levels; {@code mongodump} fails at any write to them. */
  static final Namespace SETTINGS = new Namespace("admin", "system.version");

  private ShownEntries() {}

  /**
   * The rows for a logged entry: one, unless it has taken several timestamps. Those of a write are
   * made when they are taken from the list.
   */
  static List<Doc> of(byte[] logged) {
    Doc entry = new Doc(logged);
    if (isDefinition(entry)) {
      return ofDefinition(IdleOptions.putBack(entry));
    }
    List<Doc> parts = TransactionParts.of(entry);
    return new AbstractList<>() {
      @Override
      public Doc get(int index) {
        Doc part = parts.get(index);
        return withUser(isCommand(part) ? transaction(part) : write(part));
      }

      @Override
      public int size() {
        return parts.size();
      }
    };
  }

  private static boolean isCommand(Doc logged) {
    return logged.get("op").sameBytes(COMMAND);
  }

  private static boolean isDefinition(Doc logged) {
    return isCommand(logged) && !logged.get("o").doc().has(OPERATIONS);
  }

  /**
   * Readers resume after a timestamp, so no two rows may share one. Where a release before 0.8.0
   * has logged several operations under one, they stay together, in the form of a transaction.
   */
  private static List<Doc> ofDefinition(Doc logged) {
    List<Doc> operations = ShownCommands.of(logged);
    if (operations.size() == 1) {
      return operations;
    }
    if (!logged.get("o2").isDocument() || !logged.get("o2").doc().has(PlanBuilder.TIMESTAMPS)) {
      List<Doc> parts = operations.stream().map(each -> each.without(STAMP)).toList();
      DocWriter entry = new DocWriter().copyAllBut(logged, "ns", "ui", "o2", "o");
      return List.of(
          entry.put("ns", "admin.$cmd").open("o").putDocs(OPERATIONS, parts).close().build());
    }
    long first = logged.get("ts").int64() - operations.size() + 1;
    return IntStream.range(0, operations.size())
        .mapToObj(i -> DocEdits.with(operations.get(i), "ts", Value.timestamp(first + i)))
        .toList();
  }

  private static Doc withUser(Doc entry) {
    Value session = entry.get("lsid");
    return session.isDocument() && !session.doc().has("uid")
        ? DocEdits.with(entry, "lsid", Value.of(DocEdits.with(session.doc(), "uid", NO_USER)))
        : entry;
  }

  private static Doc transaction(Doc logged) {
    Doc command = logged.get("o").doc();
    if (isShownAsLogged(command.get(OPERATIONS).doc())) {
      return logged;
    }
    DocWriter all = DocWriter.array(command.length(), 0);
    FieldCursor each = command.get(OPERATIONS).doc().fields();
    while (each.next()) {
      Doc operation = each.value().doc();
      if (isCommand(operation)) {
        ShownCommands.of(IdleOptions.putBack(operation)).forEach(all::add);
      } else {
        all.add(write(operation));
      }
    }
    return DocEdits.with(
        logged, "o", Value.of(DocEdits.with(command, OPERATIONS, all.buildArray())));
  }

  private static boolean isShownAsLogged(Doc operations) {
    FieldCursor each = operations.fields();
    while (each.next()) {
      Doc operation = each.value().doc();
      if (isCommand(operation) || isSystem(operation.get("ns").string())) {
        return false;
      }
    }
    return true;
  }

  private static boolean isSystem(String namespace) {
    return namespace.contains(".system.");
  }

  private static Doc write(Doc logged) {
    String name = logged.get("ns").string();
    if (!isSystem(name)) {
      return logged;
    }
    Namespace namespace = Namespace.parse(name);
    return namespace.equals(SETTINGS)
        ? asNoOp(logged)
        : DocEdits.with(logged, "ns", Value.of(name(namespace).toString()));
  }

  /** The hidden collection of an output or a clone gets a name that a replay may create. */
  static Namespace name(Namespace logged) {
    boolean hidden = logged.isUnfinishedOutput() || logged.isUnfinishedClone();
    // in admin it may hold users, whose keys are hidden by its name
    return hidden && !logged.isAdminSystem()
        ? new Namespace(logged.database(), logged.collection().substring("system.".length()))
        : logged;
  }

  /** An operation that concerns this set only, moved into the {@code o2} of a no-op. */
  static Doc asNoOp(Doc logged) {
    String[] moved = {"op", "ns", "ui", "o2", "o"};
    DocWriter shown =
        new DocWriter().copyAllBut(logged, moved).put("op", "n").put("ns", "").open("o2");
    for (String name : moved) {
      shown.put(name, logged.get(name));
    }
    return shown.close().open("o").put("msg", "a setting of the set has changed").close().build();
  }
}
