// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.CoreView.LeaderPhase;
import io.tapdb.election.view.ElectionMetrics;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.port.SetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;

class SuccessorsTest {
  private static final long NOW = 100_000;
  private static final long JUST_STARTED = NOW - 1000;
  private static final long MANY = 1000;

  private static SetView view(LeaderPhase phase, long otherUpSince) {
    List<Member> members =
        List.of(
            Member.of(0, new HostPort("own", 1), MemberOptions.ORDINARY),
            Member.of(1, new HostPort("other", 1), MemberOptions.ORDINARY));
    CoreView core =
        new CoreView(
            Optional.of(SetConfig.of("rs", members)),
            0,
            new CoreView.Role(MemberState.PRIMARY, 1, 0, 0, phase, 0, 0, 0, false),
            List.of(row(0, NOW), row(1, otherUpSince)),
            new ElectionMetrics(Map.of(), Optional.empty(), Optional.empty()));
    return new SetView(core, new ObjectId(0, 0), 0, TimeUnit.MILLISECONDS.toNanos(NOW));
  }

  private static MemberView row(int id, long upSince) {
    MemberView.Contact contact = new MemberView.Contact(upSince, NOW, NOW, 1, 1, "");
    ConfigVersion version = new ConfigVersion(1, 1);
    return new MemberView(
        id, id == 0, MemberState.SECONDARY, LogPositions.NONE, contact, version, "", 0);
  }

  @Test
  void aBusyPrimaryWaitsUntilAMemberThatHasJustStartedHasSettled() {
    long settled = NOW - Successors.SETTLING_MILLIS;
    assertThat(Successors.waits(view(LeaderPhase.WRITABLE, settled + 1), MANY, 1000)).isTrue();
    assertThat(Successors.waits(view(LeaderPhase.WRITABLE, settled), MANY, 1000)).isFalse();
  }

  @Test
  void aQuietPrimaryAndAMemberThatTakesNoWritesStopAtOnce() {
    assertThat(Successors.waits(view(LeaderPhase.WRITABLE, JUST_STARTED), 2, 250)).isFalse();
    assertThat(Successors.waits(view(LeaderPhase.NONE, JUST_STARTED), 0, 0)).isFalse();
  }

  @Test
  void aMemberThatIsDownGetsOneLook() {
    SetView view = view(LeaderPhase.WRITABLE, MemberView.NEVER);
    assertThat(Successors.waits(view, 0, 0)).isTrue();
    assertThat(Successors.waits(view, MANY, 250)).isFalse();
  }
}
