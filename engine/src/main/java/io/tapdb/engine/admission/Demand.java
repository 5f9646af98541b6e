// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

/** Which short requests a node has served lately, and so expects more of. */
public enum Demand {
  /** Long work has the whole machine, apart from the first turns of new requests. */
  NONE,
  /** Long work gives way on the processors. */
  READS,
  /** Long work also gives way in the commit lane and at the oplog's sync. */
  WRITES
}
