// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.LogEntries;
import io.tapdb.oplog.LogInspection;
import java.io.IOException;
import java.io.PrintWriter;

/** Prints oplog entries as Extended JSON, one per line. */
record EntryPrinter(LogInspection oplog, PrintWriter out) {
  private static final long CHECK_EVERY = 1000;

  /**
   * Prints the first entry at that position.
   *
   * @return why there is none, or null if it was printed
   */
  String one(Position at) throws IOException {
    LogEntries entries = oplog.entriesFrom(at.first());
    boolean any = entries.next();
    if (any && Long.compareUnsigned(entries.opTime().timestamp(), at.last()) <= 0) {
      out.println(Json.write(new Doc(entries.entry())));
      return null;
    }
    return "the oplog has no entry "
        + Position.text(at.first())
        + (any ? "; the next one is " + Position.text(entries.opTime().timestamp()) : "")
        + (entries.damaged() > 0 ? "; a part before that is damaged" : "");
  }

  /**
   * Prints the entries between two positions, both included.
   *
   * @param limit maximum number of entries
   * @param namespace database or collection whose entries are printed; null for all
   * @return number of damaged places that were skipped
   */
  int range(Position from, Position to, long limit, String namespace) throws IOException {
    LogEntries entries = oplog.entriesFrom(from.first());
    long printed = 0;
    while (printed < limit
        && entries.next()
        && Long.compareUnsigned(entries.opTime().timestamp(), to.last()) <= 0) {
      Doc entry = new Doc(entries.entry());
      if (namespace == null || concerns(entry, namespace)) {
        out.println(Json.write(entry));
        // the reader of a pipe, such as head, may have closed it
        if (++printed % CHECK_EVERY == 0 && out.checkError()) {
          break;
        }
      }
    }
    return entries.damaged();
  }

  /** Whether an entry changes that database or collection. */
  static boolean concerns(Doc entry, String namespace) {
    Value logged = entry.get("ns");
    if (!logged.isString()) {
      return false;
    }
    String ns = logged.string();
    int dot = namespace.indexOf('.');
    if (dot < 0) {
      return ns.startsWith(namespace + ".");
    }
    return ns.equals(namespace)
        || (ns.equals(namespace.substring(0, dot) + ".$cmd")
            && names(entry.get("o").doc(), namespace, namespace.substring(dot + 1)));
  }

  private static boolean names(Doc command, String namespace, String collection) {
    Value target = command.get(command.firstName());
    Value renamedTo = command.get("to");
    return (target.isString()
            && (target.string().equals(collection) || target.string().equals(namespace)))
        || (renamedTo.isString() && renamedTo.string().equals(namespace))
        || "dropDatabase".equals(command.firstName());
  }
}
