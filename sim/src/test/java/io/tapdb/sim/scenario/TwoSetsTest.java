// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Goal: one timeline and one network hold several sets, which know nothing of each other. */
class TwoSetsTest {
  private final TestWorld world = new TestWorld();
  private final TestSet one = new TestSet(world, "one", 3, Map.of());
  private final TestSet two = new TestSet(world, "two", 3, Map.of());

  private static void write(TestSet set, int id) {
    set.primary().ok("{insert: 'a', documents: [{_id: " + id + "}], writeConcern: {w: 3}}");
  }

  private static String found(TestMember member) {
    Doc reply = member.ok("{find: 'a', $readPreference: {mode: 'nearest'}}");
    return Pending.show(reply, "cursor.firstBatch");
  }

  @Test
  void eachSetHasItsOwnPrimaryAndData() {
    one.initiate();
    two.initiate();
    Set<Object> hosts = new HashSet<>();
    for (TestSet set : List.of(one, two)) {
      set.members().forEach(member -> hosts.add(member.host()));
    }
    assertThat(hosts).hasSize(6);
    write(one, 1);
    write(two, 2);
    one.members().forEach(member -> assertThat(found(member)).isEqualTo("[{\"_id\": 1}]"));
    two.members().forEach(member -> assertThat(found(member)).isEqualTo("[{\"_id\": 2}]"));
  }

  @Test
  void theFailoverOfOneSetLeavesTheOtherAlone() {
    one.initiate();
    two.initiate();
    world.advance(5000);
    TestMember primary = two.primary();
    long term = primary.node().membership().view().term();
    TestMember dead = one.primary();
    dead.kill();
    assertThat(one.primary()).isNotSameAs(dead);
    world.advance(20_000);
    assertThat(two.primary()).isSameAs(primary);
    assertThat(primary.node().membership().view().term()).isEqualTo(term);
  }

  @Test
  void separatedSetsWorkButDoNotReachEachOther() {
    try (TwoSets sets = TwoSets.of(1, 3)) {
      String reach = "{replSetTestEgress: 1, target: '" + sets.a().member(0) + "', timeoutSecs: 2}";
      sets.separate(true);
      assertThat(Pending.show(sets.b().primary().run("admin", reach), "code")).isEqualTo("6");
      sets.a().ok("test", "{insert: 'a', documents: [{_id: 1}]}");
      write(sets.b(), 1);
      assertThat(sets.awaitEqual("test", "a")).containsExactly("{\"_id\": 1}");
      sets.separate(false);
      sets.b().ok("admin", reach);
    }
  }

  @Test
  void membersOfOneSetReachThoseOfTheOther() {
    one.initiate();
    two.initiate();
    String target = two.member(0).host().toString();
    String reach = "{replSetTestEgress: 1, target: '" + target + "', timeoutSecs: 2}";
    one.primary().ok("admin", reach);
    world.network.cut(one.primary().place(), two.member(0).place());
    assertThat(Pending.show(one.primary().run("admin", reach), "code")).isEqualTo("6");
  }
}
