// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** An oplog entry that can never be rolled back, with the changes that streams show of it. */
public final class StableEntry {
  /** An entry of this size is kept only while it is read, and its changes are not listed. */
  static final int LARGE_BYTES = LargeBuffers.MIN_BYTES;

  private static final String OPERATIONS = "applyOps";

  private final OpTime opTime;
  private final Doc entry;
  private final AtomicInteger fanOut = new AtomicInteger();
  private List<Change> changes;

  StableEntry(OpTime opTime, byte[] entry) {
    this.opTime = opTime;
    this.entry = new Doc(entry);
  }

  /** Stands for an entry that a stream has no use for. */
  static StableEntry passed(OpTime opTime) {
    StableEntry passed = new StableEntry(opTime, Doc.EMPTY.bytes());
    passed.changes = List.of();
    return passed;
  }

  boolean isLarge() {
    return entry.length() >= LARGE_BYTES;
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

  /** The changes of users' data in their order; those of a small entry are shared by streams. */
  synchronized Changes changes() {
    if (changes == null) {
      // in other entries the object is a user's document, which may have any field
      boolean isCommand = entry.get("op").string().equals("c");
      Value operations = isCommand ? entry.get("o").doc().get(OPERATIONS) : Value.MISSING;
      if (!operations.isArray()) {
        Change only = changeOf(entry, 0);
        changes = only == null ? List.of() : List.of(only);
      } else if (isLarge()) {
        return new Changes(this, operations.doc().fields());
      } else {
        Changes all = new Changes(this, operations.doc().fields());
        changes = Stream.generate(all::next).takeWhile(Objects::nonNull).toList();
      }
    }
    return new Changes(this, changes);
  }

  /** The change that one of its operations makes; null if streams show none. */
  Change changeOf(Doc operation, int number) {
    String op = operation.get("op").string();
    Namespace logged = split(operation.get("ns").string());
    String type = Change.type(op, operation);
    if (type == null) {
      return null;
    }
    Change change = new Change(this, number, operation, type, Change.namespace(logged, operation));
    // $out renames a collection that no stream shows to the one that it replaces
    boolean isShown =
        StreamScope.isShown(change.namespace())
            || (change.target() != null && StreamScope.isShown(change.target()));
    return isShown ? change : null;
  }

  static Namespace split(String full) {
    int dot = full.indexOf('.');
    return new Namespace(full.substring(0, dot), full.substring(dot + 1));
  }
}
