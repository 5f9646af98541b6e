// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

/** What a link carries, and how its target finds the document that a change is about. */
public enum LinkKind {
  /** Inserts, updates and users' deletes of one collection, with the origin's record ids. */
  MIRROR,
  /** Inserts and updates of one collection; the target finds documents by {@code _id}. */
  SOURCE,
  /** Everything of whole databases, with the origin's record ids and collection UUIDs. */
  CLUSTER,
  /** All changes of the documents of one collection, with the origin's record ids. */
  CLONE;

  /** Whether documents have the same record ids as at the origin. */
  public boolean keepsRecordIds() {
    return this != SOURCE;
  }

  /** Whether the origin's log is followed to the letter: the target's own limits do not apply. */
  public boolean isExactCopy() {
    return this == CLUSTER || this == CLONE;
  }
}
