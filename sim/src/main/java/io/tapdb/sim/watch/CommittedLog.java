// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.invariant.LogMatching;
import io.tapdb.sim.member.SimMember;
import java.io.IOException;
import java.util.List;

/** Reads each entry once it is committed; checked after the invariants that find out whether. */
public final class CommittedLog implements Invariant {
  private final LogMatching book;
  private final ChangeHistory history = new ChangeHistory();
  private OpTime last = OpTime.NULL;

  public CommittedLog(LogMatching book) {
    this.book = book;
  }

  ChangeHistory history() {
    return history;
  }

  @Override
  public List<String> after(SimMember member) throws IOException {
    if (!last.equals(book.lastCommitted()) && continues(member.log())) {
      OplogCursor cursor = member.log().after(last);
      while (!last.equals(book.lastCommitted())
          && cursor.next()
          && book.isCommitted(cursor.opTime())) {
        last = cursor.opTime();
        history.add(last.timestamp(), new Doc(cursor.entry()));
      }
    }
    return List.of();
  }

  /** Whether the log has what follows the last entry read, without a gap. */
  private boolean continues(Oplog log) {
    return log.last().isAfter(last)
        && (last.equals(OpTime.NULL) ? log.hasFullHistory() : !log.first().isAfter(last));
  }
}
