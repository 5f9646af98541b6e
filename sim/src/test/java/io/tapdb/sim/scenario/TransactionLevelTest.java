// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Goal: transactions begin as soon as all members can read them, and until then the error names the
 * member to upgrade.
 */
class TransactionLevelTest {
  /** The first level with transactions. */
  private static final int NEW = 2;

  /** The level before that. */
  private static final int OLD = 1;

  private long number;

  private static TestSet set(int... known) {
    TestSet set = TestSet.of(known.length).atLevelZero();
    for (int i = 0; i < known.length; i++) {
      set.member(i).restartKnowing(known[i]);
    }
    set.initiate();
    set.advance(3000);
    write(set, known.length);
    return set;
  }

  /** A plain write to all of these members. */
  private static void write(TestSet set, int members) {
    set.primary().ok("{insert: 'a', documents: [{}], writeConcern: {w: " + members + "}}");
  }

  private static String session(long number) {
    return "lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}}, autocommit: false,"
        + " txnNumber: {$numberLong: '"
        + number
        + "'}}";
  }

  /** The first statement of a transaction. */
  private Doc begin(TestSet set) {
    return set.primary()
        .run(
            "test",
            "{insert: 'a', documents: [{inside: true}], startTransaction: true, "
                + session(++number));
  }

  private void assertRefused(TestSet set, String... words) {
    Doc reply = begin(set);
    assertThat(show(reply, "ok")).startsWith("0");
    assertThat(show(reply, "errmsg")).contains(words);
    assertThat(reply.toString()).doesNotContain("TransientTransactionError");
  }

  private void assertWorks(TestSet set, int members) {
    Doc reply = begin(set);
    assertThat(show(reply, "ok")).as("%s", reply).isEqualTo("1.0");
    String concern = "{commitTransaction: 1, writeConcern: {w: " + members + "}, ";
    set.primary().ok("admin", concern + session(number));
    Doc found = set.primary().ok("{count: 'a', query: {inside: true}}");
    assertThat(show(found, "n")).isNotEqualTo("0");
  }

  @Test
  void anOldMemberIsNamedUntilItIsUpgraded() {
    try (TestSet set = set(NEW, NEW, OLD)) {
      assertRefused(set, "m2:27017", "TapDB 0.4.0 or later");
      write(set, 3);
      set.member(2).restartKnowing(NEW);
      set.advance(5000);
      assertWorks(set, 3);
    }
  }

  @Test
  void aMemberThatIsDownCountsAsItWas() {
    try (TestSet set = set(NEW, NEW, NEW)) {
      TestMember down = secondary(set);
      down.kill();
      assertWorks(set, 2);
      down.restart();
      write(set, 3);
    }
    try (TestSet set = set(NEW, NEW, OLD)) {
      set.member(2).kill();
      set.advance(20_000);
      assertRefused(set, "m2:27017", "TapDB 0.4.0 or later");
      set.member(2).restartKnowing(NEW);
      set.advance(5000);
      assertWorks(set, 3);
    }
  }

  private static TestMember secondary(TestSet set) {
    return set.members().stream()
        .filter(each -> each.isAlive() && each != set.primary())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void anOldMemberThatIsAddedLaterIsNamed() {
    try (TestSet set = set(NEW, NEW, NEW)) {
      TestMember fourth = set.add(Map.of());
      fourth.restartKnowing(OLD);
      assertThat(join(set, fourth)).contains("\"ok\": 1.0");
      write(set, 4);
      assertRefused(set, "m3:27017", "TapDB 0.4.0 or later");
      fourth.restartKnowing(NEW);
      set.advance(5000);
      assertWorks(set, 4);
    }
  }

  @Test
  void anOldMemberCannotBeAddedOnceTransactionsAreInUse() {
    try (TestSet set = set(NEW, NEW, NEW)) {
      assertWorks(set, 3);
      TestMember fourth = set.add(Map.of());
      fourth.restartKnowing(OLD);
      assertThat(join(set, fourth)).contains("\"code\": 93", "m3:27017", "TapDB 0.4.0 or later");
      fourth.restartKnowing(NEW);
      assertThat(join(set, fourth)).contains("\"ok\": 1.0");
      assertWorks(set, 4);
    }
  }

  private static String join(TestSet set, TestMember added) {
    Doc config = set.primary().ok("admin", "{replSetGetConfig: 1}").get("config").doc();
    int version = config.get("version").int32();
    String changed =
        config
            .toString()
            .replace("\"version\": " + version, "\"version\": " + (version + 1))
            .replaceFirst(
                "\"members\": \\[", "\"members\": [{_id: 9, host: '" + added.host() + "'}, ");
    return set.primary().run("admin", "{replSetReconfig: " + changed + "}").toString();
  }

  @Test
  void aMemberThatIsDowngradedGetsNoTransactions() {
    try (TestSet set = set(NEW, NEW, NEW)) {
      // by then its store has what was written
      set.advance(2000);
      TestMember downgraded = secondary(set);
      downgraded.kill();
      assertWorks(set, 2);
      downgraded.restartKnowing(OLD);
      set.advance(10_000);
      assertThat(set.primary().ok("admin", "{replSetHealth: 1}").get("problems").toString())
          .contains("memberTooOld", downgraded.host().toString());
      assertThat(downgraded.events().toString()).contains("upgrade it to TapDB 0.4.0 or later");
      downgraded.restartKnowing(NEW);
      assertWorks(set, 3);
    }
  }
}
