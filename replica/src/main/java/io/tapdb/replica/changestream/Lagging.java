// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

/** A cursor of changes, which can fall behind the oplog. */
public interface Lagging {
  /** The time from its place to the newest committed entry; may be called on any thread. */
  long lagSeconds();
}
