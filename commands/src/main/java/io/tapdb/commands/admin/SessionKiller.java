// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.document.ErrorCode;
import io.tapdb.engine.session.SessionId;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.node.Cursors;
import io.tapdb.replica.node.OperationRegistry;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.session.OpenTransactions;
import java.util.Set;
import java.util.function.Predicate;

/** Stops the operations and cursors of sessions. */
public record SessionKiller(
    NodeData data, OperationRegistry operations, Cursors cursors, OpenTransactions transactions) {
  /** Closes the cursors of a session, and aborts its transaction. */
  void end(SessionId session) {
    cursors.killOf(session);
    transactions.endOf(session);
  }

  /**
   * Closes the cursors and stops the operations of those sessions.
   *
   * @param asking the request that asks for it, which is not stopped
   */
  void kill(Predicate<SessionId> sessions, RunningOperation asking) {
    stop(sessions, asking);
    cursors.sessions().stream().filter(sessions).forEach(cursors::killOf);
    transactions.endOf(sessions);
  }

  /** The same without a search among all sessions. */
  void killEach(Set<SessionId> sessions, RunningOperation asking) {
    stop(sessions::contains, asking);
    sessions.forEach(this::end);
  }

  private void stop(Predicate<SessionId> sessions, RunningOperation asking) {
    for (RunningOperation each : operations.all()) {
      SessionId session = each == asking ? null : each.session();
      if (session != null && sessions.test(session)) {
        each.stop(ErrorCode.INTERRUPTED);
      }
    }
    data.use(() -> data.engine().failKilledWrites());
  }
}
