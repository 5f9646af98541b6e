// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.election.VoteRecord;
import io.tapdb.election.VoteRules;
import io.tapdb.election.config.Configs;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Seeds;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random sets with random faults; {@link VirtualSet} checks what must always hold. */
class RandomSetTest {
  private static final int SEEDS = 120;
  private static final int FAULTS = 40;
  private static final int TIMEOUT = 2000;

  private static SetConfig config(RandomGenerator random) {
    MemberOptions[] duties = new MemberOptions[random.nextInt(2, 6)];
    Arrays.setAll(duties, i -> MemberOptions.ORDINARY.withPriority(1 + random.nextInt(3)));
    if (duties.length > 2 && random.nextBoolean()) {
      duties[duties.length - 1] = MemberOptions.ARBITER;
    }
    SetConfig config = Configs.of(duties);
    return config.withSettings(
        config
            .settings()
            .withTimeouts(
                config
                    .settings()
                    .timeouts()
                    .withElectionTimeout(TIMEOUT)
                    .withHeartbeats(500, 2)
                    .withCatchUp(random.nextInt(3) * 1000 - 1, 3000)));
  }

  private static VirtualSet set(RandomGenerator random) {
    SetConfig config = config(random);
    VirtualSet set = new VirtualSet(random.nextInt(), config.members().size());
    set.wire.jitter = random.nextInt(1, 30);
    set.wire.lossOneIn = random.nextBoolean() ? 0 : random.nextInt(5, 50);
    return random.nextInt(4) == 0 ? set.initiated(config) : set.started(config);
  }

  private static void trouble(VirtualSet set, RandomGenerator random) {
    VirtualNode node = set.nodes.get(random.nextInt(set.nodes.size()));
    switch (random.nextInt(13)) {
      case 0 -> set.kill(node);
      case 1 -> node.alive = false;
      case 2 -> node.paused = !node.paused;
      case 3 -> node.lagging = !node.lagging;
      case 4 -> set.wire.cut.add(node.id + ">" + random.nextInt(set.nodes.size()));
      case 5 -> set.wire.cut.clear();
      case 6 -> stepUp(set, node, random);
      case 7 -> stepDown(set, node, random);
      case 8 -> node.on(new Event.EvidenceOfDeath(termOf(node), random.nextInt(set.nodes.size())));
      case 9 -> campaignAll(set);
      case 10 ->
          node.on(new Event.FitnessChanged(OpTime.NULL, true, random.nextInt(4) > 0, false, false));
      default -> restart(node);
    }
    VirtualNode writable = set.writable();
    if (writable != null) {
      writable.append(set.nextEntry(writable.core.term()));
    }
  }

  private static long termOf(VirtualNode node) {
    return node.core.term();
  }

  private static void restart(VirtualNode node) {
    if (!node.alive) {
      node.start();
    }
  }

  private static void stepUp(VirtualSet set, VirtualNode node, RandomGenerator random) {
    if (node.alive && !node.paused) {
      node.on(new Event.StepUpAsked(set.wire.token(reply -> {}), random.nextBoolean()));
    }
  }

  /** All members run at the same time without a dry run. */
  private static void campaignAll(VirtualSet set) {
    for (VirtualNode node : set.nodes) {
      if (node.alive && !node.paused) {
        node.on(new Event.StepUpAsked(set.wire.token(reply -> {}), true));
      }
    }
  }

  private static void stepDown(VirtualSet set, VirtualNode node, RandomGenerator random) {
    if (node.alive && !node.paused) {
      node.on(
          new Event.StepDownAsked(
              set.wire.token(reply -> {}), 3, random.nextInt(3), random.nextBoolean()));
    }
  }

  private static void heal(VirtualSet set) {
    set.wire.cut.clear();
    set.wire.lossOneIn = 0;
    for (VirtualNode node : set.nodes) {
      node.paused = false;
      node.lagging = false;
      restart(node);
    }
  }

  @Test
  @Tag("full")
  void thereIsOnePrimaryPerTermAndOneVoteAndAfterwardsAPrimaryThatAllFollow() {
    int[] terms = {0};
    Seeds.forEach(
        SEEDS,
        random -> {
          VirtualSet set = set(random);
          for (int i = 0; i < FAULTS; i++) {
            trouble(set, random);
            set.run(random.nextInt(1500));
          }
          heal(set);
          set.run(15 * TIMEOUT);
          VirtualNode primary = set.writable();
          assertThat(primary).as(set.transcript.toString()).isNotNull();
          for (VirtualNode node : set.nodes) {
            assertThat(node.view().role().primaryId())
                .as(set.transcript.toString())
                .isEqualTo(primary.id);
            assertThat(node.config.version()).isEqualTo(primary.config.version());
          }
          terms[0] += set.leaders.size();
        });
    Seeds.assertCovered(terms[0], 3 * SEEDS);
  }

  /** The member's own check is broken too, so that those of the set have to find it. */
  @Test
  @Tag("full")
  void aMemberThatVotesTwiceIsFoundOut() {
    Mutant twice =
        Mutant.of(VoteRules.class, "last.term() == request.term()", "false")
            .and(TermState.class, "vote.term() <= lastVote.term()", "false");

    assertThatThrownBy(() -> twice.run(() -> Seeds.forEach(50, RandomSetTest::runWithTrouble)))
        .hasMessageContaining("votes twice");
  }

  private static void runWithTrouble(RandomGenerator random) {
    VirtualSet set = set(random);
    set.nodes.forEach(VirtualNode::start);
    for (int i = 0; i < FAULTS; i++) {
      trouble(set, random);
      set.run(random.nextInt(1500));
    }
  }

  @Test
  void aMemberThatForgetsItsVoteIsFoundOut() {
    assertThatThrownBy(
            () ->
                Seeds.forEach(
                    200,
                    random -> {
                      VirtualSet set = set(random);
                      for (int i = 0; i < 2 * FAULTS; i++) {
                        trouble(set, random);
                        set.run(random.nextInt(20));
                        set.nodes.forEach(RandomSetTest::restartForgetful);
                      }
                    }))
        .hasMessageContaining("votes twice");
  }

  private static void restartForgetful(VirtualNode node) {
    if (!node.alive) {
      node.disk = VoteRecord.NONE;
      node.start();
    }
  }
}
