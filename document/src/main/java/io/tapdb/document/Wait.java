// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/** What an {@link Operation} can wait for. */
public enum Wait {
  NOTHING(""),
  /** A worker that is free. */
  THREAD("thread"),
  /** Its turn to commit, which comes at once unless the node's writes have stopped. */
  COMMIT(""),
  /** The end of a transaction that has written the same documents. */
  TRANSACTION("transaction"),
  /** Its turn among costly writes that keep changing the same documents. */
  CONFLICT(""),
  /** The memory that other writes hold, or that a flush frees. */
  MEMORY("memory"),
  /** The sync of this node's oplog. */
  DISK("disk"),
  /** Other members, for a write concern or a linearizable read. */
  MEMBERS("members"),
  /** The oplog up to the time in its read concern. */
  CLUSTER_TIME("clusterTime");

  private final String shown;

  Wait(String shown) {
    this.shown = shown;
  }

  /** Its name in {@code currentOp}; empty if it is not worth showing. */
  public String shown() {
    return shown;
  }
}
