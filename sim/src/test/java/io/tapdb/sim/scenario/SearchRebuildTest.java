// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.election.message.MemberState;
import io.tapdb.engine.searchindex.IndexGap;
import io.tapdb.replica.data.Damage;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: a member that lacks its search indexes costs the set neither searches nor writes. */
@Tag("full")
class SearchRebuildTest {
  private static final String CREATE =
      "{createSearchIndexes: 'c', indexes: [{definition: {mappings: {dynamic: true}}}]}";
  private static final String UPDATE =
      "{updateSearchIndex: 'c', name: 'default', definition: {mappings: {fields: {t: {type: 'string'}}}}}";
  private static final int OK = 0;

  /** Adds more documents than the members of the simulator can search without a build. */
  private static void fill(TestSet set) {
    List<String> documents = IntStream.range(0, 40).mapToObj(id -> "{t: 'tea'}").toList();
    set.ok("test", "{insert: 'c', documents: " + documents + ", writeConcern: {w: 'majority'}}");
  }

  /** A set at rest with those fields in its last member, and no index yet. */
  private static TestSet filled(int size, String lastMember) {
    TestSet set = TestSet.of(size).initiate(lastMember);
    set.advance(15_000);
    fill(set);
    return set;
  }

  private static TestSet indexed(int size, String lastMember) {
    TestSet set = filled(size, lastMember);
    set.ok("test", CREATE);
    set.advance(3000);
    assertThat(set.members())
        .allMatch(each -> search(each, "nearest") == OK && each.node().isReady());
    return set;
  }

  private static void rebuildSlowly(TestMember member) {
    member.loseSearchFiles();
    member.holdIndexer(true);
    member.restart();
  }

  private static Doc searchReply(TestMember member, String mode) {
    return member.run(
        "test",
        "{aggregate: 'c', pipeline: [{$search: {text: {path: 't', query: 'tea'}}}], cursor: {},"
            + (" $readPreference: {mode: '" + mode + "'}}"));
  }

  private static int search(TestMember member, String mode) {
    Doc reply = searchReply(member, mode);
    return reply.has("cursor") ? OK : reply.get("code").int32();
  }

  private static boolean isHidden(TestMember member) {
    return member.ok("admin", "{hello: 1}").has("hidden");
  }

  private static long term(TestSet set) {
    return set.primary().node().membership().view().term();
  }

  private static List<String> problems(TestMember member) {
    return member.ok("admin", "{replSetHealth: 1}").get("problems").doc().documents().stream()
        .map(each -> each.get("problem").string() + ": " + each.get("text").string())
        .toList();
  }

  @Test
  void aDamagedPrimaryDoesNotLeaveTheSetToMembersThatCannotSearch() {
    try (TestSet set = indexed(3, "priority: 0")) {
      TestMember damaged = set.primary();
      TestMember successor = set.member(damaged.equals(set.member(0)) ? 1 : 0);
      rebuildSlowly(successor);
      set.advance(5000);
      damaged.node().data().damage().found(Damage.Kind.STORE, "1.sst", Damage.Notice.SCRUB, "bit");
      set.advance(20_000);
      assertThat(damaged.isWritable()).isTrue();
      assertThat(search(damaged, "primary")).isEqualTo(OK);

      damaged.holdIndexer(true);
      successor.holdIndexer(false);
      set.until(() -> damaged.node().data().damageState().healings().get() == 1, 30_000);
      set.until(() -> damaged.state() == MemberState.SECONDARY, 30_000);
      assertThat(damaged.node().isReady()).isFalse();
      assertThat(search(set.primary(), "primary")).isEqualTo(OK);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"restart", "initial sync", "resync"})
  void theMemberWithTheHighestPriorityWaitsForItsIndex(String cause) {
    try (TestSet set = indexed(3, "priority: 2")) {
      TestMember favourite = set.member(2);
      favourite.holdIndexer(true);
      favourite.ok("admin", "{replSetStepDown: 11}");
      set.primary();
      switch (cause) {
        case "restart" -> rebuildSlowly(favourite);
        case "resync" -> favourite.begin("admin", "{resync: 1}");
        default -> {
          favourite.wipe();
          favourite.restart();
        }
      }
      set.stopWhen(() -> !favourite.state().isReadable(), 60_000);
      set.stopWhen(() -> favourite.state() == MemberState.SECONDARY, 60_000);
      assertThat(favourite.node().isReady()).isFalse();
      long term = term(set);
      set.advance(40_000);

      assertThat(term(set)).isEqualTo(term);
      assertThat(favourite.node().whyNotReady(false).orElseThrow()).contains("search indexes");
      assertThat(isHidden(favourite)).isTrue();
      assertThat(favourite.documents("test", "c")).hasSize(40);
      set.ok("test", "{insert: 'c', documents: [{}], writeConcern: {w: 3}}");
      for (TestMember each : set.members()) {
        assertThat(problems(each))
            .singleElement()
            .asString()
            .contains("searchIndexRebuilding", favourite + " is", "'default' of test.c (0 %)");
      }

      favourite.holdIndexer(false);
      set.until(favourite::isWritable, 20_000);
      assertThat(search(favourite, "primary")).isEqualTo(OK);
      set.advance(3000);
      assertThat(problems(favourite)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theMemberWithTheIndexFollowsThePrimary(boolean crashes) {
    try (TestSet set = indexed(3, "priority: 2")) {
      rebuildSlowly(set.member(0));
      set.advance(5000);
      long term = term(set);
      if (crashes) {
        set.member(2).kill();
      } else {
        set.member(2).node().leave(() -> {});
      }
      set.advance(3000);
      assertThat(set.primary()).isEqualTo(set.member(1));
      assertThat(term(set)).isEqualTo(term + 1);
    }
  }

  @Test
  void theOnlyCandidateTakesWritesAndMakesWayWhenItCan() {
    try (TestSet set = indexed(3, "priority: 0")) {
      TestMember former = set.primary();
      TestMember rebuilding = set.member(former.equals(set.member(0)) ? 1 : 0);
      rebuildSlowly(rebuilding);
      set.advance(5000);
      former.kill();
      set.until(rebuilding::isWritable, 1000);
      fill(set);
      assertThat(rebuilding.node().isReady()).isTrue();
      assertThat(search(rebuilding, "primary")).isEqualTo(262);
      assertThat(problems(rebuilding)).anyMatch(text -> text.contains("It takes writes"));

      former.restart();
      set.until(former::isWritable, 10_000);
      assertThat(search(former, "primary")).isEqualTo(OK);
    }
  }

  @Test
  void theOnlySecondaryKeepsItsReadersAndSendsSearchesAway() {
    try (TestSet set = indexed(2, "priority: 0")) {
      TestMember only = set.member(1);
      rebuildSlowly(only);
      set.advance(5000);
      assertThat(isHidden(only)).isFalse();
      Doc refusal = searchReply(only, "secondaryPreferred");
      assertThat(refusal.get("code").int32()).isEqualTo(13436);
      assertThat(refusal.has("topologyVersion")).as("with which a driver ignores it").isFalse();
      assertThat(refusal.has(IndexGap.FIELD)).isTrue();
      assertThat(search(only, "secondary")).isEqualTo(262);
    }
  }

  @Test
  void aDriverThatWaitsLearnsThatTheMemberIsBack() {
    try (TestSet set = indexed(3, "priority: 2")) {
      TestMember member = set.member(0);
      rebuildSlowly(member);
      set.advance(5000);
      String version = Json.write(member.ok("admin", "{hello: 1}").get("topologyVersion"));
      Pending waiting =
          member.begin(
              "admin", "{hello: 1, maxAwaitTimeMS: 60000, topologyVersion: " + version + "}");
      set.advance(1000);
      assertThat(waiting.isDone()).isFalse();
      member.holdIndexer(false);
      set.until(waiting::isDone, 1000);
      assertThat(waiting.reply().has("hidden")).isFalse();
    }
  }

  @Test
  void whileAllRebuildThereIsAPrimaryAndTheFirstToFinishLeads() {
    try (TestSet set = indexed(3, "priority: 2")) {
      set.members().forEach(SearchRebuildTest::rebuildSlowly);
      set.advance(20_000);
      long term = term(set);
      set.advance(40_000);
      assertThat(term(set)).isEqualTo(term);
      fill(set);
      TestMember primary = set.primary();
      assertThat(set.members()).filteredOn(each -> each.node().isReady()).containsExactly(primary);
      assertThat(set.members()).noneMatch(SearchRebuildTest::isHidden);
      assertThat(search(primary, "primary")).isEqualTo(8);
      assertThat(problems(primary)).hasSize(3);

      TestMember first = set.member(primary.equals(set.member(0)) ? 1 : 0);
      first.holdIndexer(false);
      set.until(first::isWritable, 10_000);
      assertThat(term(set)).isEqualTo(term + 1);
    }
  }

  @Test
  void aNewOrRedefinedIndexTakesNobodyOutOfService() {
    try (TestSet set = filled(3, "priority: 2")) {
      long term = term(set);
      set.members().forEach(each -> each.holdIndexer(true));
      set.ok("test", CREATE);
      assertThat(search(set.primary(), "primary")).isEqualTo(8);
      assertInService(set, term);
      set.ok("test", UPDATE);
      set.member(0).holdIndexer(false);
      assertInService(set, term);
      assertThat(search(set.member(1), "nearest")).isEqualTo(13436);
    }
  }

  @Test
  void aRedefinitionDoesNotEndARebuild() {
    try (TestSet set = indexed(3, "priority: 2")) {
      rebuildSlowly(set.member(0));
      set.advance(5000);
      assertThat(search(set.member(0), "nearest")).isEqualTo(13436);
      set.ok("test", UPDATE);
      set.advance(5000);
      assertThat(set.member(0).node().isReady()).isFalse();
    }
  }

  @Test
  void aFailedRebuildTakesNobodyOutOfService() {
    try (TestSet set = indexed(3, "priority: 2")) {
      TestMember failing = set.member(0);
      rebuildSlowly(failing);
      set.advance(5000);
      failing.searchDiskIsFull(true);
      failing.holdIndexer(false);
      set.advance(1000);
      assertInService(set, term(set));
      assertThat(failing.ok("admin", "{replSetHealth: 1}").toString())
          .contains("searchIndexFailing");
      assertThat(search(failing, "nearest")).isEqualTo(13436);
    }
  }

  private static void assertInService(TestSet set, long term) {
    for (int look = 0; look < 60; look++) {
      set.advance(250);
      assertThat(set.members()).allMatch(each -> each.node().isReady() && !isHidden(each));
    }
    assertThat(term(set)).isEqualTo(term);
    assertThat(problems(set.primary())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCrashDoesNotTakeBackAFinishedBuild(boolean beginsEmpty) {
    try (TestSet set = TestSet.of(1).initiate()) {
      TestMember node = set.primary();
      node.ok("{create: 'c'}");
      if (!beginsEmpty) {
        fill(set);
      }
      node.ok(CREATE);
      set.stopWhen(() -> node.messages().contains("Built a search index"), 5000);
      node.holdIndexer(true);
      fill(set);
      node.kill();
      node.restart();
      assertThat(search(set.primary(), "primary")).isEqualTo(OK);
    }
  }
}
