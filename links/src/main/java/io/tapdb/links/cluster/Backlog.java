// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The operations that wait for a replica, read from the origin's oplog and grouped much as the
 * replica will group them.
 */
final class Backlog {
  private static final int TASK_OPERATIONS = 1000;

  /** How much of the oplog one look reads. */
  private static final long MAX_BYTES = 32 << 20;

  private final Predicate<String> isCarried;
  private final List<Doc> rows = new ArrayList<>();
  private String kind;
  private Namespace namespace;
  private int operations;

  private Backlog(Predicate<String> isCarried) {
    this.isCarried = isCarried;
  }

  /**
   * Up to that many tasks that follow a position, the oldest first.
   *
   * @param isCarried tells the databases whose operations travel
   */
  static List<Doc> after(Oplog oplog, long position, Predicate<String> isCarried, int max) {
    Backlog backlog = new Backlog(isCarried);
    try {
      OplogCursor cursor = oplog.afterTimestamp(position);
      long bytes = 0;
      while (backlog.rows.size() < max && bytes < MAX_BYTES && cursor.next()) {
        if (Long.compareUnsigned(cursor.opTime().timestamp(), position) > 0) {
          bytes += cursor.entryBytes();
          new ParsedLogEntry(cursor.opTime(), cursor.entry()).eachOperation().forEach(backlog::add);
        }
      }
    } catch (IOException dropped) {
      // the oplog has moved on meanwhile; what has been read is listed
    }
    backlog.endTask();
    return backlog.rows.subList(0, Math.min(max, backlog.rows.size()));
  }

  private void add(ParsedLogEntry operation) {
    String logged = operation.entry().get("ns").string();
    int dot = logged.indexOf('.');
    if (operation.kind() == 'n' || !isCarried.test(logged.substring(0, Math.max(0, dot)))) {
      return;
    }
    Namespace where = new Namespace(logged.substring(0, dot), logged.substring(dot + 1));
    switch (operation.kind()) {
      case 'i' -> add("INSERT", where);
      case 'u' -> add("UPDATE", where);
      case 'd' -> add("DELETE", where);
      default -> addDefinition(operation.entry().get("o").doc(), where.database());
    }
  }

  private void addDefinition(Doc command, String database) {
    Value subject = command.get(command.firstName());
    String name = subject.isString() ? subject.string() : "";
    endTask();
    add(
        command.firstName(),
        new Namespace(
            database,
            command.has("renameCollection") ? name.substring(name.indexOf('.') + 1) : name));
    endTask();
  }

  private void add(String added, Namespace where) {
    if (operations == TASK_OPERATIONS) {
      endTask();
    }
    kind = operations == 0 || kind.equals(added) ? added : "MIXED";
    namespace = operations == 0 ? where : namespace;
    operations++;
  }

  private void endTask() {
    if (operations > 0) {
      rows.add(TaskRows.waiting(kind, namespace, operations));
    }
    operations = 0;
  }
}
