// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.invariant;

import io.tapdb.oplog.OpTime;
import io.tapdb.sim.member.SimMember;
import java.util.List;

/** The store on disk holds committed entries only, because it is never rolled back. */
public record OnlyCommittedIsFlushed(LogMatching book) implements Invariant {
  @Override
  public List<String> after(SimMember member) {
    OpTime flushed = member.flushed();
    return book.isCommitted(flushed)
        ? List.of()
        : List.of(
            member
                + " flushed "
                + flushed
                + " while "
                + book.lastCommitted()
                + " is the last committed entry");
  }
}
