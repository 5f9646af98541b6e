// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.invariant;

import io.tapdb.document.bson.Doc;
import java.util.List;

/**
 * What an oplog entry changes.
 *
 * @param transaction the {@link #transaction name} of the transaction that it commits, or empty
 * @param changes one for each operation; a transaction has many
 */
public record LoggedEntry(String transaction, List<LoggedChange> changes) {
  private static final String OPERATIONS = "applyOps";

  static LoggedEntry in(byte[] bytes) {
    Doc entry = new Doc(bytes);
    if (!entry.get("o").isDocument() || !entry.get("o").doc().has(OPERATIONS)) {
      return new LoggedEntry("", List.of(LoggedChange.in(entry)));
    }
    List<LoggedChange> changes =
        entry
            .get("o")
            .doc()
            .get(OPERATIONS)
            .doc()
            .values(operation -> LoggedChange.in(operation.doc()));
    // the task of a link has no session
    String name =
        entry.has("lsid")
            ? transaction(entry.get("lsid").doc(), entry.get("txnNumber").int64())
            : "";
    return new LoggedEntry(name, List.copyOf(changes));
  }

  /** A name for the transaction of that number in a session. */
  public static String transaction(Doc session, long number) {
    return session.get("id") + "/" + number;
  }
}
