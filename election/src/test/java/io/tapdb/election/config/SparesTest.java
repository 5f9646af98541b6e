// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.config;

import static io.tapdb.election.config.MemberOptions.ARBITER;
import static io.tapdb.election.config.MemberOptions.ORDINARY;
import static io.tapdb.election.config.MemberOptions.SPARE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class SparesTest {
  private static SetConfig wanting(int replicas, MemberOptions... members) {
    SetConfig config = Configs.of(members);
    return config.withSettings(config.settings().withReplicas(replicas));
  }

  private static SetConfig parse(String second, String settings) {
    return SetConfig.parse(
        BsonDocument.parse(
            "{_id: 'rs', members: [{_id: 0, host: 'a:1'}, {_id: 1, host: 'b:1', "
                + second
                + "}], settings: {"
                + settings
                + "}}"));
  }

  private static String refusal(String second, String settings) {
    return new ConfigRules(false).check(parse(second, settings)).orElseThrow().message();
  }

  @Test
  void aSpareIsHiddenWithoutAVoteAndFixesThePresentNumberOfReplicas() {
    SetConfig config = parse("spare: true", "");
    assertThat(config.members().get(1).options()).isEqualTo(SPARE);
    assertThat(config.settings().replicas()).isEqualTo(1);
    assertThat(SetConfig.parse(config.toPublicBson())).isEqualTo(config);
    assertThat(new ConfigRules(false).check(config)).isEmpty();
  }

  @Test
  void earlierVersionsNeverSeeTheNewFields() {
    assertThat(ConfigLevel.of(parse("spare: true", ""))).isEqualTo(ConfigLevel.SPARES);
    assertThat(ConfigLevel.of(parse("votes: 1", "replicas: 3"))).isEqualTo(ConfigLevel.SPARES);
    SetConfig plain = parse("spare: false", "replicas: 0");
    assertThat(ConfigLevel.of(plain)).isZero();
    assertThat(plain.toBson().toJson()).doesNotContain("spare", "replicas");
  }

  @Test
  void optionsThatContradictASpareAreRefused() {
    assertThat(refusal("spare: true, votes: 1", "")).contains("votes of a spare");
    assertThat(refusal("spare: true, priority: 2", "")).contains("priority must be 0");
    assertThat(refusal("spare: true, arbiterOnly: true", "")).contains("a spare and an arbiter");
    assertThat(refusal("spare: true, secondaryDelaySecs: 5", "")).contains("Secs of a spare");
    assertThat(refusal("spare: true", "replicas: 8")).contains("between 0 and 7");
    assertThat(refusal("arbiterOnly: true", "replicas: 7")).contains("between 0 and 6");
  }

  @Test
  void oneSpareAtATimeBecomesAnOrdinaryMemberUntilThereAreEnough() {
    SetConfig present = wanting(3, ORDINARY, SPARE, SPARE, SPARE);
    SetConfig second = Spares.promote(present, 2, 0, 7).orElseThrow();
    assertThat(second.voters()).extracting(Member::id).containsExactly(0, 2);
    assertThat(second.members().get(2).options()).isEqualTo(ORDINARY);
    assertThat(second.version()).isEqualTo(new ConfigVersion(present.version().version() + 1, 7));
    assertThat(Spares.promote(second, 2, 0, 7)).isEmpty();
    SetConfig third = Spares.promote(second, 1, 0, 7).orElseThrow();
    assertThat(Spares.promote(third, 3, 0, 7)).isEmpty();
  }

  @Test
  void aMemberThatIsCatchingUpCountsAndDoesNotHoldUpASpare() {
    SetConfig config = wanting(3, ORDINARY, SPARE, ORDINARY, ORDINARY);
    List<Member> members = new ArrayList<>(config.members());
    members.set(2, members.get(2).withNewlyAdded(true));
    assertThat(Spares.promote(config.withMembers(members), 1, 0, 1)).isEmpty();
    members.removeLast();
    assertThat(Spares.promote(config.withMembers(members), 1, 0, 1).orElseThrow().voters())
        .extracting(Member::id)
        .containsExactly(0, 1);
  }

  @Test
  void nextToAPrimaryAndAnArbiterASpareGetsAVoteButNoPriority() {
    SetConfig next = Spares.promote(wanting(2, ORDINARY, ARBITER, SPARE), 2, 0, 1).orElseThrow();
    assertThat(next.members().get(2).options()).isEqualTo(ORDINARY.withPriority(0));
  }
}
