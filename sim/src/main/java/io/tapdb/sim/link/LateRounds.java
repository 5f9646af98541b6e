// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.Engine;
import io.tapdb.engine.follow.LinkTarget;
import io.tapdb.engine.follow.OriginBatch;
import io.tapdb.engine.follow.TaskOutcome;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.run.Batches;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.MessageObserver;
import io.tapdb.sim.report.Coverage;

/**
 * Gives some rounds of mirrors and sources to a member's engine a second time, up to seconds later,
 * as a runner would that has been replaced and does not know it. The member may have lost or
 * regained the lead by then.
 */
record LateRounds(LinkWorld world, LinkedSet target)
    implements MessageObserver, WriteListener<TaskOutcome> {
  private static final int ONE_IN = 8;
  private static final long LONGEST_DELAY_MILLIS = 3000;

  @Override
  public void asked(int asker, int asked, Doc command) {
    // it is the reply that is repeated
  }

  @Override
  public void answered(int asker, int answerer, Doc command, Doc reply) {
    if (!target.hasHostAt(asker)
        || !command.firstName().equals(FeedRequest.COMMAND)
        || LinkClient.code(reply) != LinkClient.OK) {
      return;
    }
    FeedRequest request = FeedRequest.parse(command);
    FeedMessage round = FeedMessage.parse(reply);
    if (request.position().isCopied()
        && !round.entries().isEmpty()
        && world.random().nextInt(ONE_IN) == 0) {
      LinkPosition after = new LinkPosition(request.position().after(), LinkPosition.ALL);
      OriginBatch batch = Batches.of(after, round, false);
      later(SimMember.at(target.hosts(), asker), request.reader().name(), batch);
    }
  }

  private void later(SimMember member, String reader, OriginBatch batch) {
    if (member.listener() != null) {
      world
          .timeline()
          .afterMillis(
              world.random().nextLong(LONGEST_DELAY_MILLIS),
              member.listener(),
              () -> MemberData.use(member, engine -> repeat(engine, reader, batch)));
    }
  }

  private void repeat(Engine engine, String reader, OriginBatch batch) {
    for (CollectionLink link : engine.links().declared()) {
      if (reader.endsWith(link.id().name())) {
        world.coverage().count(Coverage.Event.ROUND_REPEATED);
        engine.links().follow(LinkTarget.of(link), batch, this);
      }
    }
  }

  @Override
  public void committed(TaskOutcome outcome, OpTime at) {
    // the invariants judge what it has written
  }

  @Override
  public void failed(RuntimeException failure) {
    if (!(failure instanceof TapdbException)) {
      throw failure;
    }
  }
}
