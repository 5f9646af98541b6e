// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.CoreView.LeaderPhase;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.fitness.FitnessReport.Service;
import io.tapdb.replica.fitness.Situation.LogState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Goal: the decision follows its table. A row describes the members a, b and c in words; b decides.
 */
class FitnessTest {
  private static final OpTime FIRST = at(10);
  private static final OpTime FLUSHED = at(90);
  private static final OpTime LAST = at(100);
  private static final long BYTES = 1000;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # a             | b                            | c               | duty                             | healing         | repair
          fit             | store                        | fit             | SERVES, announces                | none            |
          fit             | store announced              | fit             | STANDS_ASIDE, announces          | copying         | STORE a
          fit             | store announced damagedLog   | fit             | STANDS_ASIDE, announces          | copying         | BOTH a
          fit             | store announced oldEntries   | fit             | STANDS_ASIDE, announces          | copying         | STORE a
          fit             | store damagedLog early stuck | fit             | STANDS_ASIDE, announces          | copying         | STORE a
          # the set needs it
          fit             | store announced              | down            | SERVES_AS_LAST_RESORT            | neededBySet     |
          fit             | store announced              | lagging         | SERVES_AS_LAST_RESORT            | neededBySet     |
          fit             | store announced              | copying         | SERVES_AS_LAST_RESORT            | neededBySet     |
          fit             | store announced              | arbiter         | SERVES_AS_LAST_RESORT            | neededBySet     |
          passive         | store announced              | passive         | SERVES_AS_LAST_RESORT            | neededBySet     |
          aside           | store announced              | passive         | SERVES_AS_LAST_RESORT            | neededBySet     |
          passive         | store aside spent            | arbiter         | SERVES_AS_LAST_RESORT            | tooOften        |
          fit             | store announced              | store aside     | STANDS_ASIDE, announces          | copying         | STORE a
          passive         | store stuck                  | arbiter         | STANDS_ASIDE, announces          | copying         | STORE a
          # a and c do not reach each other
          primary no-c    | store announced              | no-a            | SERVES_AS_LAST_RESORT            | neededBySet     |
          no-c            | store announced primary      | no-a            | SERVES_AS_LAST_RESORT            | neededBySet     |
          # two at once
          store announced | store announced              | fit             | SERVES_AS_LAST_RESORT            | neededBySet     |
          fit             | store announced              | store announced | SERVES_AS_LAST_RESORT, announces | neededBySet     |
          fit             | store                        | store announced | SERVES_AS_LAST_RESORT            | neededBySet     |
          # it may not copy
          fit             | store announced full         | fit             | STANDS_ASIDE                     | noRoom          |
          fit             | store aside spent            | fit             | STANDS_ASIDE                     | tooOften        |
          fit             | store aside spent announced  | down            | SERVES_AS_LAST_RESORT            | tooOften        |
          fit             | store aside                  | fit             | STANDS_ASIDE, announces          | none            |
          fit             | store off                    | fit             | SERVES                           | off             |
          # sources
          divergent       | store announced              | fit             | STANDS_ASIDE, announces          | copying         | STORE c
          divergent       | store stuck                  | down            | ONLY_READS                       | sourceDiffers   |
          divergent       | lostLog stuck                | down            | ONLY_READS                       | sourceDiffers   |
          store           | store                        | store           | SERVES                           | noSource        |
          down            | store started                | down            | STANDS_ASIDE                     | noSource        |
          # the oplog alone
          fit             | oldEntries                   | fit             | SERVES                           | notNeeded       |
          fit             | oldEntries readers           | fit             | SERVES_AS_LAST_RESORT            | notNeeded       |
          fit             | damagedLog                   | fit             | SERVES                           | flushing        |
          store           | lostLog stuck full           | store           | STANDS_ASIDE, announces          | copying         | OPLOG a
          old             | lostLog stuck                | old             | STANDS_ASIDE, announces          | copying         | BOTH a
          fit             | lostLog stuck                | down            | STANDS_ASIDE                     | unknownPromises |
          """)
  void aDamagedMemberFollowsTheTable(
      String a, String b, String c, String duty, String healing, String repair) {
    Verdict verdict = Fitness.ofDamaged(situation(a, b, c));
    assertThat(verdict.duty() + (verdict.announces() ? ", announces" : "")).isEqualTo(duty);
    assertThat(verdict.healing().step()).hasToString(healing);
    assertThat(verdict.repair().map(each -> each.scope() + " " + each.source().host().host()))
        .isEqualTo(Optional.ofNullable(repair));
    assertThat(verdict.healing().explanation()).doesNotContain("restore", "force");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # a               | b       | c       | forced | refusal
          primary           | fit     | fit     | false  |
          primary           | fit     | arbiter | false  |
          primary           | fit     | down    | false  | majority
          primary           | fit     | down    | true   |
          primary           | fit     | new     | false  | Wait for c
          primary no-c      | fit     | no-a    | false  | Wait for c
          primary impaired  | fit     | down    | false  | majority
          primary impaired  | fit     | arbiter | false  |
          primary           | full    | fit     | true   | room
          primary divergent | fit     | arbiter | false  | may have wrong data
          primary divergent | fit     | arbiter | true   |
          passive           | primary | passive | true   | take over
          store             | fit     | down    | false  | last copy
          """)
  void resyncFollowsTheTable(String a, String b, String c, boolean forced, String refusal) {
    Fitness.Permission permission =
        Fitness.ofResync(situation(a, b, c), new ResyncSource(null, forced));
    assertThat(permission.repair().isPresent()).isEqualTo(refusal == null);
    assertThat(permission.refusal()).contains(refusal == null ? "" : refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # duty                | member                | lead           | canSucceed | ready
          SERVES                | fit                   | WILLINGLY      | true       | true
          SERVES                | rebuilding            | AS_LAST_RESORT | false      | false
          SERVES                | full primary          | AS_LAST_RESORT | false      | true
          SERVES                | stuck primary stalled | AS_LAST_RESORT | false      | false
          SERVES                | stuck                 | NEVER          | false      | false
          SERVES                | stuck primary         | WILLINGLY      | true       | false
          SERVES_AS_LAST_RESORT | fit                   | AS_LAST_RESORT | true       | true
          ONLY_READS            | stuck primary         | NEVER          | false      | false
          STANDS_ASIDE          | rebuilding            | NEVER          | false      | false
          """)
  void theRoleFollowsTheTable(
      Verdict.Duty duty, String member, Role.Lead lead, boolean canSucceed, boolean ready) {
    Role role =
        Fitness.role(
            new FileHealth(
                Verdict.staying(duty, HealingState.NONE),
                member.contains("stuck"),
                member.contains("stalled"),
                member.contains("full"),
                OpTime.NULL),
            member.contains("rebuilding")
                ? new SearchFitness.Verdict(true, false, false, "it rebuilds")
                : SearchFitness.Verdict.FIT,
            member.contains("primary"));
    assertThat(role.lead()).isEqualTo(lead);
    assertThat(role.canSucceed()).isEqualTo(canSucceed);
    assertThat(role.whyUnready().isEmpty()).isEqualTo(ready);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # a     | c       | advice
          fit     | lagging | leave it running
          lagging | arbiter | a majority; stop the writes, export
          lagging | down    | a majority; start c:1, which may have them
          """)
  void nobodyIsToldToWaitForAFlushThatCannotCome(String a, String c, String advice) {
    Verdict verdict = Fitness.ofDamaged(situation(a, "primary damagedLog", c));

    assertThat(verdict.duty()).isEqualTo(Verdict.Duty.SERVES);
    assertThat(verdict.healing().explanation()).contains(advice);
  }

  private static OpTime at(long seconds) {
    return new OpTime(seconds << 32, 1);
  }

  private static Situation situation(String... described) {
    List<Member> members = new ArrayList<>();
    List<Situation.Peer> peers = new ArrayList<>();
    List<String> divergent = new ArrayList<>();
    int primary = -1;
    for (int id = 0; id < described.length; id++) {
      Set<String> is = Set.of(described[id].split(" "));
      Member member =
          Member.of(id, new HostPort(Character.toString('a' + id), 1), options(is))
              .withNewlyAdded(is.contains("new"));
      members.add(member);
      primary = is.contains("primary") ? id : primary;
      if (is.contains("divergent")) {
        divergent.add(member.host().toString());
      }
      if (id != 1 && !is.contains("down") && !is.contains("arbiter")) {
        OpTime last = is.contains("lagging") ? at(80) : LAST;
        peers.add(
            new Situation.Peer(
                member, report(is, List.of()), FIRST, last, List.of(FLUSHED, last), false));
      }
    }
    Set<String> is = Set.of(described[1].split(" "));
    CoreView.Role role =
        primary == 1
            ? new CoreView.Role(MemberState.PRIMARY, 1, 1, 1, LeaderPhase.WRITABLE, 0, 0, 0, false)
            : new CoreView.Role(
                MemberState.SECONDARY, 1, primary, primary, LeaderPhase.NONE, 0, 0, 0, false);
    SetConfig first = SetConfig.of("rs", members);
    SetConfig config =
        new SetConfig("rs", new ConfigVersion(1, 1), members, first.settings(), true);
    return new Situation(
        new CoreView(Optional.of(config), 1, role, List.of(), null),
        own(is, divergent),
        new Situation.Limits(
            is.contains("off") ? 0 : 3,
            is.contains("spent") ? 3 : 0,
            is.contains("full") ? BYTES - 1 : BYTES,
            0),
        peers);
  }

  private static MemberOptions options(Set<String> is) {
    return is.contains("arbiter")
        ? MemberOptions.ARBITER
        : MemberOptions.ORDINARY.withPriority(is.contains("passive") ? 0 : 1);
  }

  private static Situation.Own own(Set<String> is, List<String> divergent) {
    LogState intact = is.contains("oldEntries") ? LogState.DAMAGED_BEHIND_STORE : LogState.INTACT;
    return new Situation.Own(
        report(is, divergent),
        is.contains("lostLog")
            ? new Situation.OwnLog(LogState.LOST, OpTime.NULL, OpTime.NULL, OpTime.NULL)
            : new Situation.OwnLog(
                is.contains("damagedLog") ? LogState.DAMAGED : intact, FIRST, LAST, LAST),
        false,
        is.contains("aside"),
        is.contains("started"),
        is.contains("readers"));
  }

  private static FitnessReport report(Set<String> is, List<String> divergent) {
    return new FitnessReport(
        new FitnessReport.Store(
            is.contains("store"),
            FLUSHED,
            is.contains("old") ? FitnessReport.Store.UNKNOWN : BYTES),
        new FitnessReport.Log(is.contains("damagedLog"), intactFrom(is), false),
        service(is),
        is.contains("announced"),
        divergent,
        Stream.of("a", "c")
            .filter(host -> is.contains("no-" + host))
            .map(host -> host + ":1")
            .toList());
  }

  private static OpTime intactFrom(Set<String> is) {
    return is.contains("damagedLog") && !is.contains("early") ? LAST : OpTime.NULL;
  }

  private static Service service(Set<String> is) {
    if (is.contains("stuck")) {
      return Service.STUCK;
    }
    if (is.contains("copying")) {
      return Service.NONE;
    }
    return is.contains("aside") || is.contains("impaired") ? Service.ACKNOWLEDGES : Service.FULL;
  }
}
