// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** An oplog entry that can never be rolled back, with the changes that streams show of it. */
public final class StableEntry {
  private static final String OPERATIONS = "applyOps";

  private final OpTime opTime;
  private final Doc entry;
  private final AtomicInteger fanOut = new AtomicInteger();
  private List<Change> changes;

  StableEntry(OpTime opTime, byte[] entry) {
    this.opTime = opTime;
    this.entry = new Doc(entry);
  }

  public OpTime opTime() {
    return opTime;
  }

  /** The entry as it was logged. */
  public Doc entry() {
    return entry;
  }

  /** Counts the streams that have sent an event of it; they keep this, but not the entry. */
  AtomicInteger fanOut() {
    return fanOut;
  }

  /** The changes of users' data in their order, found out once for all streams. */
  synchronized List<Change> changes() {
    if (changes == null) {
      changes = List.copyOf(find());
    }
    return changes;
  }

  private List<Change> find() {
    List<Change> found = new ArrayList<>(1);
    // in other entries the object is a user's document, which may have any field
    boolean isCommand = entry.get("op").string().equals("c");
    Value operations = isCommand ? entry.get("o").doc().get(OPERATIONS) : Value.MISSING;
    if (!operations.isArray()) {
      add(entry, 0, found);
      return found;
    }
    FieldCursor operation = operations.doc().fields();
    for (int number = 0; operation.next(); number++) {
      add(operation.value().doc(), number, found);
    }
    return found;
  }

  private void add(Doc operation, int number, List<Change> found) {
    String op = operation.get("op").string();
    Namespace logged = split(operation.get("ns").string());
    String type = Change.type(op, operation);
    if (type == null) {
      return;
    }
    Change change = new Change(this, number, operation, type, Change.namespace(logged, operation));
    // $out renames a collection that no stream shows to the one that it replaces
    if (StreamScope.isShown(change.namespace())
        || (change.target() != null && StreamScope.isShown(change.target()))) {
      found.add(change);
    }
  }

  static Namespace split(String full) {
    int dot = full.indexOf('.');
    return new Namespace(full.substring(0, dot), full.substring(dot + 1));
  }
}
