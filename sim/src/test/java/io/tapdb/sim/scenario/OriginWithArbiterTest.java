// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.fill;
import static io.tapdb.sim.scenario.Clusters.number;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clones and comparisons from a set whose primary has only an arbiter left. */
class OriginWithArbiterTest {
  private final TwoSets sets = TwoSets.withArbiter();
  private final TestSet a = sets.a();
  private final TestSet b = sets.b();
  private final TestMember primary = a.primary();
  private final TestMember secondary = a.member(primary == a.member(0) ? 1 : 0);

  @BeforeEach
  void write() {
    fill(a, "test.c", 1, 1200);
    a.ok("test", "{insert: 'c', documents: [{_id: 0}], writeConcern: {w: 'majority'}}");
  }

  @AfterEach
  void stop() {
    sets.close();
  }

  private Doc awaitReply(String command) {
    Pending pending = b.primary().begin("admin", command);
    b.stopWhen(pending::isDone, 60_000);
    return pending.reply();
  }

  private Doc copy() {
    return awaitReply("{cloneCollection: 'test.c', from: '" + a.uri() + "'}");
  }

  @Test
  void aCloneHasWhatIsCommitted() {
    secondary.kill();
    a.ok("test", "{insert: 'c', documents: [{_id: 'uncommitted'}], writeConcern: {w: 1}}");

    assertThat(copy().toString()).contains("\"documents\": 1201,");
  }

  @Test
  void aCloneWaitsOutALongElectionTimeout() {
    String config = Pending.show(a.ok("admin", "{replSetGetConfig: 1}"), "config");
    String slow =
        config
            .replaceFirst("\"electionTimeoutMillis\": \\d+", "electionTimeoutMillis: 15000")
            .replaceFirst("\"version\": \\d+", "version: 100");
    a.ok("admin", "{replSetReconfig: " + slow + "}");
    secondary.kill();

    assertThat(copy().toString()).contains("\"documents\": 1201,");
  }

  @Test
  void aComparisonEnds() {
    b.ok("test", "{create: 'c', mirror: '" + a.uri() + "/test.c'}");
    sets.awaitEqual("test", "c");
    secondary.kill();

    Doc reply = awaitReply("{startReplication: 'test.c', compare: true}");

    assertThat(reply.has("differed")).as("%s", reply).isTrue();
    assertThat(number(reply, "differed")).isZero();
  }

  @Test
  void aPrimaryThatHasCommittedNothingSinceItsElectionIsNotCloned() {
    primary.kill();
    assertThat(a.primary()).isSameAs(secondary);

    assertThat(copy().get("code").int32()).isEqualTo(6);
    assertThat(b.primary().documents("test", "c")).isEmpty();
  }
}
