// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.NodeReport;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.port.SetView;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes the report of this member for a node that looks for its set. */
record OwnReport(Member member, ElectionMessages outbox) {
  /** Called on any thread; answers on the member's executor. */
  void send(Consumer<NodeReport> reply) {
    // read first: a fetch that has ended by now has its result in the queue before this task
    boolean fetches = outbox.fetchesConfig();
    member.execute(() -> reply.accept(report(fetches)));
  }

  private NodeReport report(boolean fetches) {
    SetView view = member.view();

    // a node is bound to a set once it is fetching, has, or is installing a configuration
    boolean isBound = fetches || member.config().isKnown() || member.configChange().isBusy();
    return new NodeReport(
        view.processId(),
        member.setName(),
        member.listed(),
        isBound ? stageIn(view) : NodeReport.Stage.FREE,
        member.hasData(),
        member.levels().supported(),
        view.config());
  }

  private NodeReport.Stage stageIn(SetView view) {
    if (view.isWritable()) {
      return NodeReport.Stage.PRIMARY;
    }
    Optional<ConfigVersion> ofPrimary =
        view.core().member(view.core().role().primaryId()).map(MemberView::config);
    boolean isSettled =
        view.self().isPresent()
            && ofPrimary.equals(view.config().map(SetConfig::version))
            && member.isConfigCommitted();
    return isSettled ? NodeReport.Stage.SETTLED : NodeReport.Stage.BOUND;
  }
}
