// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.embedded.junit.TapDbExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What applications see of each fault, through MongoDB's driver and TapDB's. */
@Tag("full")
class FaultsTest {
  private static final Duration HOUR = Duration.ofHours(1);

  /** Longer than a busy machine stalls, and shorter than the drivers wait for a primary. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  @RegisterExtension
  static final TapDbExtension TAPDB =
      new TapDbExtension(EmbeddedOptions.ofMembers(3).withElectionTimeout(TIMEOUT));

  private final EmbeddedTapDb set = TAPDB.set();
  private final MongoClient mongo = MongoClients.create(set.uri());
  private final TapClient tap = TapClient.connect(set.uri());
  private final MongoCollection<Document> byMongo = mongo.getDatabase("test").getCollection("c");
  private final TapCollection<Document> byTap = tap.database().collection("c");

  @AfterEach
  void disconnect() {
    mongo.close();
    tap.close();
  }

  private void insertTwo() {
    byMongo.insertOne(new Document());
    byTap.insertOne(new Document());
  }

  private void insertTwoUnsafely() {
    byMongo.withWriteConcern(WriteConcern.W1.withJournal(true)).insertOne(new Document());
    byTap.withWriteConcern(TapWriteConcern.of(1)).insertOne(new Document());
  }

  private long countOn(int member) {
    try (MongoClient direct = MongoClients.create(set.directUri(member))) {
      return direct.getDatabase("test").getCollection("c").countDocuments();
    }
  }

  private String electionReason() {
    return Document.parse(set.command(set.primary(), "admin", "{replSetGetStatus: 1}"))
        .getEmbedded(List.of("electionCandidateMetrics", "lastElectionReason"), String.class);
  }

  @Test
  void aKilledPrimaryHandsNothingOverAndWritesAndStreamsGoOn() {
    try (var changes = byMongo.watch().cursor()) {
      insertTwo();
      int killed = set.killPrimary();
      insertTwo();
      assertThat(set.primary()).isNotEqualTo(killed);
      assertThat(electionReason()).doesNotContain("stepUp");
      assertThat(Stream.generate(changes::next).limit(4).map(each -> each.getDocumentKey()))
          .doesNotHaveDuplicates();
      set.restart(killed);
      set.awaitReplication();
      assertThat(countOn(killed)).isEqualTo(4);
    }
  }

  @Test
  void aPrimaryThatStepsDownOrRestartsHandsOver() {
    for (int round = 0; round < 3; round++) {
      assertThat(set.stepDown()).isNotEqualTo(set.primary());
    }
    insertTwo();
    set.restart(set.primary());
    insertTwo();
    assertThat(byMongo.countDocuments()).isEqualTo(4);
  }

  @Test
  void aPrimaryThatWasCutOffRollsBack() {
    insertTwo();
    set.awaitReplication();
    int former = set.primary();
    int next = set.secondaries().getFirst();
    set.partition(former);
    insertTwoUnsafely();
    set.elect(next);
    assertThat(countOn(former)).isEqualTo(4);
    assertThatThrownBy(() -> set.elect(former)).hasMessageContaining("reaches no majority");
    set.heal();
    set.awaitReplication();
    assertThat(countOn(former)).isEqualTo(2);
    assertThat(set.directory().resolve("member" + former + "/rollback")).isNotEmptyDirectory();
  }

  @Test
  void laggingMembersAreStaleHoldUpTheMajorityAndLoseWhatTheyLack() {
    insertTwo();
    set.awaitReplication();
    set.secondaries().forEach(each -> set.lag(each, HOUR));
    insertTwoUnsafely();
    WriteConcern impatient = WriteConcern.MAJORITY.withWTimeout(100, TimeUnit.MILLISECONDS);
    assertThatThrownBy(() -> byMongo.withWriteConcern(impatient).insertOne(new Document()))
        .hasMessageContaining("timed out");
    assertThat(byMongo.withReadPreference(ReadPreference.secondary()).countDocuments())
        .isEqualTo(2);
    assertThat(byTap.withReadPreference(TapReadPreference.SECONDARY).countDocuments(new Document()))
        .isEqualTo(2);
    int killed = set.killPrimary();
    assertThat(countOn(set.primary())).isEqualTo(2);
    set.recover();
    assertThat(countOn(killed)).isEqualTo(2);
  }

  @Test
  void aLaggingMemberGetsEachWriteLater() {
    int slow = set.secondaries().getFirst();
    set.lag(slow, Duration.ofMillis(200));
    insertTwo();
    set.awaitReplication();
    assertThat(countOn(slow)).isEqualTo(2);
  }

  @Test
  void aPartitionOutlastsARestartAndAMinorityHasNoPrimary() {
    int apart = set.secondaries().getFirst();
    set.partition(apart);
    set.restart(apart);
    insertTwo();
    set.killPrimary();
    assertThatThrownBy(set::primary).hasMessageContainingAll("no majority", "down", "cut off");
  }
}
