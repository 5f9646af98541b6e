// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.write.TransactionParts;
import io.tapdb.replica.identity.Identity;
import java.util.List;

/**
 * Oplog entries as clients read them: in MongoDB's shapes, so that its tools can replay them.
 * Members and links read the entries as they are logged.
 */
final class ShownEntries {
  static final String OPERATIONS = "applyOps";

  private static final Value COMMAND = Value.of("c");
  private static final Value NO_USER = Identity.uidOf(null);

  /** Settings of the set, also raised levels; {@code mongodump} fails at any write to them. */
  static final Namespace SETTINGS = new Namespace("admin", "system.version");

  private ShownEntries() {}

  /** The rows for a logged entry: one, unless it is a large transaction. */
  static List<Doc> of(byte[] logged) {
    return TransactionParts.of(new Doc(logged)).stream()
        .map(part -> withUser(operation(part)))
        .toList();
  }

  private static Doc withUser(Doc entry) {
    Value session = entry.get("lsid");
    return session.isDocument() && !session.doc().has("uid")
        ? DocEdits.with(entry, "lsid", Value.of(DocEdits.with(session.doc(), "uid", NO_USER)))
        : entry;
  }

  private static Doc operation(Doc logged) {
    if (!logged.get("op").sameBytes(COMMAND)) {
      return write(logged);
    }
    Doc command = logged.get("o").doc();
    if (!command.has(OPERATIONS)) {
      return ShownCommands.of(logged);
    }
    DocWriter all = DocWriter.array(command.length(), 0);
    FieldCursor each = command.get(OPERATIONS).doc().fields();
    while (each.next()) {
      all.add(operation(each.value().doc()));
    }
    return DocEdits.with(
        logged, "o", Value.of(DocEdits.with(command, OPERATIONS, all.buildArray())));
  }

  private static Doc write(Doc logged) {
    String name = logged.get("ns").string();
    if (!name.contains(".system.")) {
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
