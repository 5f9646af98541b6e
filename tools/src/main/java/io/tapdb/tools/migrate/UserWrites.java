// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.tools.migrate.side.Side;

/** The block of users' writes on one side. */
record UserWrites(Side side) {
  /** MongoDB waits for open transactions, and holds all other writes back meanwhile. */
  private static final int BLOCK_MILLIS = 2000;

  /** Whether the side says that they are blocked; a router does not tell. */
  boolean areBlocked() {
    return number(
            Side.ifAllowed(() -> side.admin(doc("serverStatus", 1))), "repl", "userWriteBlockMode")
        == 2;
  }

  /** Blocks them, and returns whether the side has allowed that. It fails if that takes long. */
  boolean block() {
    return set(true);
  }

  /** Lifts the block, and returns whether the side has allowed that. */
  boolean allow() {
    return set(false);
  }

  private boolean set(boolean isBlocked) {
    return side.server().canBlockWrites()
        && !Side.ifAllowed(
                () ->
                    side.admin(
                        doc(
                            "setUserWriteBlockMode",
                            1,
                            "global",
                            isBlocked,
                            "maxTimeMS",
                            isBlocked && !side.server().isSharded() ? BLOCK_MILLIS : null)))
            .isEmpty();
  }

  String howToLift() {
    return "to lift the block, run on "
        + side
        + ": db.adminCommand({setUserWriteBlockMode: 1, global: false})";
  }
}
