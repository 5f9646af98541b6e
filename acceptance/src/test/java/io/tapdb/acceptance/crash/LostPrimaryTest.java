// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tapdb.acceptance.SharedSet;
import io.tapdb.acceptance.released.ToolRun;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.driver.TapWriteConcernException;
import io.tapdb.driver.TapWriteResult;
import io.tapdb.harness.set.PrimaryLoss;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.SteadyWriter;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.set.WriteInterruptions;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Goal: a set that loses its primary, permanently or for a while, loses no majority-acknowledged
 * write, and never reports other writes as acknowledged. Method: three processes; the primary is
 * killed, frozen, partitioned or asked to step down while a client writes.
 */
@ExtendWith(SharedSet.class)
@Tag("full")
class LostPrimaryTest {
  private static final List<Integer> ALL = List.of(0, 1, 2);
  private static final SetShape DEFAULT = SetShape.of(3);
  private static final int ALREADY_INITIALIZED = 23;
  private static final int INVALID_CONFIG = 93;
  private static final int NEW_CONFIG_INCOMPATIBLE = 103;
  private static final String EVIDENCE = "evidenceOfDeath";

  /**
   * What has followed the kill of a primary.
   *
   * @param seconds without an acknowledged write
   * @param reason why its successor has run
   * @param terms more than one if the first ballot had no winner
   */
  private record Failover(double seconds, String reason, long terms) {}

  @TempDir private static Path directory;

  private static TestCluster set;

  @BeforeAll
  static void start(TestCluster shared) {
    set = shared;
    SharedSet.electQuickly(set);
  }

  /** Evidence is valid for two seconds, which a machine that runs other tests can miss once. */
  @Test
  void aKilledPrimaryIsReplacedWithoutTheTimeoutAndComesBackWithWhatItMissed() throws Exception {
    assertThat(kill(set, 2)).extracting(Failover::reason).contains(EVIDENCE);
  }

  @Test
  @Tag("soak")
  void aSetOfDefaultSettingsLosesItsPrimaryTenTimes() throws Exception {
    try (TestCluster own = TestCluster.start(directory.resolve("own"), DEFAULT)) {
      List<Failover> failovers = kill(own, Soak.scale(10, 5));
      report(PrimaryLoss.KILL, failovers.stream().mapToDouble(Failover::seconds).toArray());
      // a second ballot follows at once, but may be begun by the election's timer
      assertThat(failovers)
          .filteredOn(failover -> failover.terms == 1)
          .hasSizeGreaterThan(failovers.size() / 2)
          .extracting(Failover::reason)
          .containsOnly(EVIDENCE);
    }
  }

  @ParameterizedTest
  @EnumSource(value = PrimaryLoss.class, mode = EnumSource.Mode.EXCLUDE, names = "KILL")
  @Tag("soak")
  void aSetOfDefaultSettingsIsWrittenToAgain(PrimaryLoss loss) throws Exception {
    double[] seconds = new double[Soak.scale(10, 5)];
    try (TestCluster own = TestCluster.start(directory.resolve(loss.name()), DEFAULT);
        TapClient client = own.connect("");
        SteadyWriter writer = new SteadyWriter(client, "soon")) {
      for (int round = 0; round < seconds.length; round++) {
        SetChecks.settle(own);
        SetChecks.awaitMore(writer);
        seconds[round] = loss.inflict(own, writer);
      }
      SetChecks.settle(own);
      SetChecks.conclude(own, client, writer, ALL);
    }
    report(loss, seconds);
  }

  /** {@code perf/bench failover} holds these times against their targets. */
  private static void report(PrimaryLoss loss, double... seconds) {
    System.out.println(loss + ": " + new WriteInterruptions(seconds));
  }

  private static List<Failover> kill(TestCluster set, int rounds) throws Exception {
    List<Failover> failovers = new ArrayList<>();
    try (TapClient client = set.connect("");
        SteadyWriter writer = new SteadyWriter(client, "killed");
        SteadyReader reader = new SteadyReader(client, "killed")) {
      for (int round = 0; round < rounds; round++) {
        SetChecks.settle(set);
        SetChecks.awaitMore(writer);
        int primary = set.primary();
        long term = election(set).getLong("electionTerm");
        int writes = writer.count();
        long killed = System.nanoTime();
        set.process(primary).kill();
        int reads = reader.count();
        TestCluster.await("another primary", () -> set.primary() >= 0);
        assertThat(reader.count()).as("reads without a primary").isGreaterThan(reads);
        SetChecks.awaitMore(writer);
        Document won = election(set);
        failovers.add(
            new Failover(
                writer.longestGap(writes, killed),
                won.getString("lastElectionReason"),
                won.getLong("electionTerm") - term));
        set.startMember(primary);
        SetChecks.awaitState(set, primary, "SECONDARY");
      }
      assertThat(reader.failures()).isEmpty();
      SetChecks.conclude(set, client, writer, ALL);
    }
    System.out.println(failovers);
    return failovers;
  }

  /** How the primary was elected. */
  private static Document election(TestCluster set) {
    return set.admin(set.awaitPrimary(), new Document("replSetGetStatus", 1))
        .get("electionCandidateMetrics", Document.class);
  }

  @Test
  void aFrozenPrimaryIsReplacedAndStepsDownWhenItWakes() throws Exception {
    SetChecks.settle(set);
    try (TapClient client = set.connect("");
        SteadyWriter writer = new SteadyWriter(client, "frozen")) {
      SetChecks.awaitMore(writer);
      int old = set.primary();
      set.freeze(old, true);
      CompletableFuture<TapWriteResult> late =
          majority(old, "twice").async().insertOne(new Document("_id", 1).append("by", "old"));
      TestCluster.await("another primary", () -> set.primary() >= 0);
      majority(set.primary(), "twice").insertOne(new Document("_id", 1).append("by", "new"));
      SetChecks.awaitMore(writer);

      set.freeze(old, false);
      TestCluster.await("an end of the late write", late::isDone);
      assertThat(late).as("write at the old primary").isCompletedExceptionally();
      SetChecks.awaitState(set, old, "SECONDARY");
      SetChecks.conclude(set, client, writer, ALL);
      for (int member : ALL) {
        assertThat(find(member, "twice", 1)).containsEntry("by", "new");
      }
    }
  }

  @Test
  void whatAPrimaryWritesThatIsCutOffIsRolledBack() throws Exception {
    SetChecks.settle(set);
    try (TapClient client = set.connect("");
        SteadyWriter writer = new SteadyWriter(client, "cut")) {
      SetChecks.awaitMore(writer);
      majority(set.primary(), "parted").insertOne(new Document("_id", "before"));
      int old = set.primary();
      int rollbackId = rollbackId(old);
      cutOff(old);
      TapCollection<Document> there = SetChecks.on(set, old, "parted");
      there.withWriteConcern(TapWriteConcern.W1).insertOne(new Document("_id", "alone"));
      TapWriteConcern soon = TapWriteConcern.MAJORITY.withTimeoutMillis(300);
      assertThat(failure(() -> there.withWriteConcern(soon).insertOne(new Document("_id", "late"))))
          .isInstanceOf(TapWriteConcernException.class);
      assertThat(ids(there.withReadConcern(TapReadConcern.LOCAL)))
          .containsExactlyInAnyOrder("before", "alone", "late");
      assertThat(ids(there.withReadConcern(TapReadConcern.MAJORITY))).containsExactly("before");

      TestCluster.await("a primary of the others", () -> set.primaryOtherThan(old) >= 0);
      majority(set.primaryOtherThan(old), "parted").insertOne(new Document("_id", "after"));
      SetChecks.awaitState(set, old, "SECONDARY");
      assertThat(ids(there.withReadConcern(TapReadConcern.MAJORITY))).containsExactly("before");
      SetChecks.awaitMore(writer);

      heal(old);
      TestCluster.await("the rollback", () -> rollbackId(old) != rollbackId);
      SetChecks.awaitState(set, old, "SECONDARY");
      SetChecks.conclude(set, client, writer, ALL);
      assertThat(ids(there)).containsExactlyInAnyOrder("before", "after");
      assertThat(rolledBack(old)).containsExactlyInAnyOrder("alone", "late");
      checkPutBack(old);
    }
  }

  @Test
  void aPrimaryThatIsAskedToStepDownHandsOverUnderLoad() throws Exception {
    SetChecks.settle(set);
    try (TapClient client = set.connect("");
        SteadyWriter writer = new SteadyWriter(client, "handed")) {
      SetChecks.awaitMore(writer);
      int old = set.primary();
      set.admin(old, new Document("replSetStepDown", 30).append("secondaryCatchUpPeriodSecs", 20));
      TestCluster.await("another primary", () -> set.primaryOtherThan(old) >= 0);
      SetChecks.awaitMore(writer);
      SetChecks.awaitState(set, old, "SECONDARY");
      set.admin(old, new Document("replSetFreeze", 0));
      SetChecks.conclude(set, client, writer, ALL);
    }
  }

  @Test
  void aMemberBelongsToOneSetOnly() throws Exception {
    SetChecks.settle(set);
    Document config = config(set.primary());
    assertThat(SetChecks.refusal(() -> set.admin(0, new Document("replSetInitiate", config))))
        .isEqualTo(ALREADY_INITIALIZED);
    Document renamed = new Document(config).append("_id", "other");
    renamed.append("version", config.getInteger("version") + 1);
    int primary = set.primary();
    assertThat(
            SetChecks.refusal(() -> set.admin(primary, new Document("replSetReconfig", renamed))))
        .isIn(INVALID_CONFIG, NEW_CONFIG_INCOMPATIBLE);
    try (TestCluster stranger = TestCluster.begin(directory.resolve("stranger"), SetShape.of(1))) {
      Document both =
          new Document("_id", "rs0")
              .append(
                  "members",
                  List.of(
                      new Document("_id", 0).append("host", stranger.host(0)),
                      new Document("_id", 1).append("host", set.host(0))));
      assertThat(SetChecks.refusal(() -> stranger.admin(0, new Document("replSetInitiate", both))))
          .isEqualTo(ALREADY_INITIALIZED);
    }
    assertThat(config(primary)).isEqualTo(config);
  }

  private static Document config(int member) {
    return set.admin(member, new Document("replSetGetConfig", 1)).get("config", Document.class);
  }

  private static TapCollection<Document> majority(int member, String collection) {
    return SetChecks.on(set, member, collection).withWriteConcern(TapWriteConcern.MAJORITY);
  }

  private static Document find(int member, String collection, Object id) {
    return SetChecks.on(set, member, collection).findOne(new Document("_id", id));
  }

  private static List<String> ids(TapCollection<Document> collection) {
    List<String> ids = new ArrayList<>();
    collection.find().forEach(document -> ids.add(document.getString("_id")));
    return ids;
  }

  private static Throwable failure(ThrowingCallable what) {
    return catchThrowable(what);
  }

  private static void cutOff(int member) {
    List<String> others = ALL.stream().filter(i -> i != member).map(set::host).toList();
    set.admin(
        member,
        new Document("configureFailPoint", "dropConnections")
            .append("mode", "alwaysOn")
            .append("data", new Document("hosts", others)));
  }

  private static void heal(int member) {
    set.admin(member, new Document("configureFailPoint", "dropConnections").append("mode", "off"));
  }

  private static int rollbackId(int member) {
    return set.admin(member, new Document("replSetGetRBID", 1)).getInteger("rbid");
  }

  /** The tool puts back what the member has saved, but not over a later write. */
  private static void checkPutBack(int member) {
    TapCollection<Document> parted = majority(set.primary(), "parted");
    parted.insertOne(new Document("_id", "late").append("since", true));
    String dbpath = set.dataDirectory(member).toString();
    ToolRun run =
        ToolRun.of("rollback", "restore", set.uri(""), "--dbpath", dbpath, "--ns", "test.parted");
    assertThat(run.out()).contains("test.parted: 1 put back, 0 already there, 1 left");
    assertThat(ids(parted)).containsExactlyInAnyOrder("before", "after", "alone", "late");
    assertThat(parted.countDocuments(new Document("since", true))).isOne();
  }

  /** The documents in the rollback files of a member's collection, by file name. */
  private static List<String> rolledBack(int member) throws IOException {
    List<String> ids = new ArrayList<>();
    Path home = set.dataDirectory(member).resolve("rollback").resolve("test.parted");
    try (Stream<Path> files = Files.list(home)) {
      for (Path file : files.toList()) {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        while (bytes.hasRemaining()) {
          byte[] document = new byte[bytes.getInt(bytes.position())];
          bytes.get(document);
          ids.add(new RawBsonDocument(document).getString("_id").getValue());
        }
      }
    }
    return ids;
  }
}
