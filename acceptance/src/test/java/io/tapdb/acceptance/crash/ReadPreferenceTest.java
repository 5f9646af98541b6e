// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.driver.TapTimeoutException;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: reads go to the primary by default, else where their read preference sends them. Method: a
 * client of three processes that count their queries; one of them lags behind, and finally it is
 * the only one left.
 */
@Tag("release")
class ReadPreferenceTest {
  private static final int LEADING = 0;
  private static final int REPORTING = 1;
  private static final int DISTANT = 2;
  private static final SetShape SHAPE =
      SetShape.of(3)
          .withDuty(LEADING, tagged("dc", "east").append("priority", 2))
          .withDuty(REPORTING, tagged("dc", "east", "use", "reports"))
          .withDuty(DISTANT, tagged("dc", "west"))
          .withParameter("enableTestCommands", 1);

  /** Enough reads that each eligible member gets at least one. */
  private static final int READS = 50;

  /** Far above the minimum for maxStalenessSeconds, and far below the lag of the member. */
  private static final int LEAP_MILLIS = 600_000;

  @TempDir private Path directory;
  private TestCluster set;
  private TapCollection<Document> collection;

  private static Document tagged(String... namesAndValues) {
    Document tags = new Document();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      tags.append(namesAndValues[i], namesAndValues[i + 1]);
    }
    return new Document("tags", tags);
  }

  @Test
  void readsGoWhereTheirPreferenceSendsThem() throws Exception {
    // latency on a busy machine must not affect the choice
    String options =
        "&heartbeatFrequencyMS=500&localThresholdMS=60000&serverSelectionTimeoutMS=3000";
    try (TestCluster started = TestCluster.start(directory, SHAPE)) {
      set = started;
      TestCluster.await("the preferred one to lead", () -> set.primary() == LEADING);
      SetChecks.settle(set);
      set.admin(
          LEADING,
          new Document("setParameter", 1).append("mirrorReads", new Document("samplingRate", 0.0)));
      try (TapClient client = set.connect(options)) {
        collection = client.database().collection("r");
        awaitType(client, "ReplicaSetWithPrimary");
        checkModes();
        checkTags();
        checkStaleness();
        checkWithoutPrimary(client);
      }
    }
  }

  private static void awaitType(TapClient client, String type) {
    TestCluster.await(
        "the client to know " + type,
        () ->
            client.topology().getString("type").equals(type)
                && client.topology().getList("servers", Document.class).stream()
                    .noneMatch(server -> server.get("error", "").contains("not answered")));
  }

  private long queries(int member) {
    return set.admin(member, new Document("serverStatus", 1))
        .get("opcounters", Document.class)
        .get("query", Number.class)
        .longValue();
  }

  /** The members that answer when the collection is read repeatedly. */
  private List<Integer> answering(TapCollection<Document> reader) {
    long[] before = new long[set.size()];
    for (int i = 0; i < set.size(); i++) {
      before[i] = set.isAlive(i) ? queries(i) : 0;
    }
    for (int i = 0; i < READS; i++) {
      reader.findOne(new Document());
    }
    List<Integer> members = new ArrayList<>();
    for (int i = 0; i < set.size(); i++) {
      if (set.isAlive(i) && queries(i) > before[i]) {
        members.add(i);
      }
    }
    return members;
  }

  private List<Integer> answering(TapReadPreference preference) {
    return answering(collection.withReadPreference(preference));
  }

  private void checkModes() {
    assertThat(answering(collection)).containsExactly(LEADING);
    assertThat(answering(TapReadPreference.PRIMARY)).containsExactly(LEADING);
    assertThat(answering(TapReadPreference.PRIMARY_PREFERRED)).containsExactly(LEADING);
    assertThat(answering(TapReadPreference.SECONDARY)).containsExactly(REPORTING, DISTANT);
    assertThat(answering(TapReadPreference.SECONDARY_PREFERRED))
        .containsExactly(REPORTING, DISTANT);
    assertThat(answering(TapReadPreference.NEAREST)).containsExactly(LEADING, REPORTING, DISTANT);
  }

  private void checkTags() {
    Map<String, String> east = Map.of("dc", "east");
    Map<String, String> north = Map.of("dc", "north");
    assertThat(answering(TapReadPreference.SECONDARY.withTagSets(List.of(east))))
        .containsExactly(REPORTING);
    assertThat(answering(TapReadPreference.NEAREST.withTagSets(List.of(north, east))))
        .containsExactly(LEADING, REPORTING);
    assertThat(answering(TapReadPreference.SECONDARY_PREFERRED.withTagSets(List.of(north))))
        .containsExactly(LEADING);
    assertThatThrownBy(() -> answering(TapReadPreference.SECONDARY.withTagSets(List.of(north))))
        .isInstanceOf(TapTimeoutException.class);
  }

  /** The lagging member applies one more entry, and then the primary's clock jumps ahead. */
  private void checkStaleness() {
    set.admin(
        DISTANT,
        new Document("configureFailPoint", "throttleOplogApplication")
            .append("mode", "alwaysOn")
            .append("data", new Document("opsPerSecond", 1e-6)));
    TapCollection<Document> safe = collection.withWriteConcern(TapWriteConcern.MAJORITY);
    safe.insertOne(new Document("_id", "the last that all have"));
    set.admin(LEADING, new Document("setParameter", 1).append("clockOffsetMillis", LEAP_MILLIS));
    safe.insertOne(new Document("_id", "much later"));
    TapReadPreference fresh = TapReadPreference.SECONDARY.withMaxStalenessSeconds(90);
    TestCluster.await(
        "reads to leave the member that is behind",
        () -> answering(fresh).equals(List.of(REPORTING)));
    assertThat(answering(TapReadPreference.SECONDARY.withMaxStalenessSeconds(3600)))
        .containsExactly(REPORTING, DISTANT);
  }

  private void checkWithoutPrimary(TapClient client) {
    set.process(LEADING).kill();
    set.process(REPORTING).kill();
    awaitType(client, "ReplicaSetNoPrimary");
    assertThat(answering(TapReadPreference.PRIMARY_PREFERRED)).containsExactly(DISTANT);
    assertThat(answering(TapReadPreference.SECONDARY_PREFERRED)).containsExactly(DISTANT);
    assertThatThrownBy(() -> answering(collection)).isInstanceOf(TapTimeoutException.class);
  }
}
