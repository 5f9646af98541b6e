// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.lines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import io.tapdb.harness.lab.Crossing;
import io.tapdb.harness.lab.Crossings;
import io.tapdb.harness.lab.Installation;
import io.tapdb.harness.lab.Lab;
import io.tapdb.harness.lab.LabNodes;
import io.tapdb.harness.lab.Line;
import io.tapdb.harness.lab.Payload;
import io.tapdb.harness.lab.Stopwatch;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a transfer that moves is never given up or begun again, members compress, and a dead line
 * is still noticed. Method: processes with TLS and authentication in a {@link Lab}, which counts
 * their bytes. Each transfer outlasts the time that a silent peer is given.
 */
@Tag("release")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class LinesTest {
  private static final Duration LONGEST = Duration.ofMinutes(2);
  private static final Payload LARGE_DOCUMENT = Payload.noise(1, 15_000_000);
  private static final Line NARROW = Line.of(8);
  private static final double ONCE = 1.2;

  /** The most that Linux by default holds for a sender, which no cancel takes back. */
  private static final long SOCKET_BYTES = 4 << 20;

  @TempDir private Path directory;

  private LabNodes nodes;

  @BeforeEach
  void makeLab() throws IOException {
    Optional<String> obstacle = Lab.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle::get);
    TestCa ca = TestCa.create(directory, "ca");
    Path member = ca.request("CN=member,O=Lab").hosts(LabNodes.addresses()).issue("member").file();
    Installation build = new Installation.OfTapDb(NodeUnderTest.launcher());
    nodes = new LabNodes(build, directory, ca.file(), member);
  }

  @AfterEach
  void closeLab() {
    if (nodes != null) {
      nodes.close();
    }
  }

  private Crossings over(Line line) {
    return new Crossings(nodes, line, LONGEST, () -> {});
  }

  private static void assertCrossedOnce(Crossing crossing) {
    assertThat(crossing.hasEnded()).as("the end of %s", crossing).isTrue();
    assertThat(crossing.cost()).as("the cost of %s", crossing).isBetween(1.0, ONCE);
  }

  @Test
  void aLargeDocumentCrossesOnceAndMajorityWritesGoOnWithoutAnElection() throws IOException {
    long[] term = new long[1];
    Crossings crossings = new Crossings(nodes, NARROW, LONGEST, () -> term[0] = nodes.term(1));
    assertCrossedOnce(crossings.replication(LARGE_DOCUMENT, new Document()));
    assertThat(nodes.term(1)).isEqualTo(term[0]);
  }

  @Test
  void anInitialSyncCopiesItsDataOnce() throws IOException {
    Crossings crossings = over(Line.of(1.5));
    assertCrossedOnce(crossings.initialSync(Payload.noise(1000, 10_000)));
    nodes.await(2, "to have all", () -> crossings.data(2).countDocuments() == 1000);
  }

  @Test
  void aLinkCarriesALargeDocumentOnce() throws IOException {
    assertCrossedOnce(over(NARROW).link(LARGE_DOCUMENT));
  }

  @Test
  void aReplyThatALinkHasGivenUpLeavesTheLine() throws IOException {
    Crossing crossing = over(NARROW).linkBegunAgain(LARGE_DOCUMENT);
    assertThat(crossing.hasEnded()).as("the end of %s", crossing).isTrue();
    assertThat(crossing.received())
        .isBetween(crossing.needed(), (long) (ONCE * crossing.needed()) + SOCKET_BYTES);
  }

  @Test
  void aSecondaryReceivesFarFewerBytesThanTheDocumentsHave() throws IOException {
    Crossing crossing = over(Line.PERFECT).replication(Payload.orders(10_000), new Document());
    assertThat(crossing.hasEnded()).isTrue();
    assertThat(crossing.cost()).isLessThan(0.5);
  }

  @Test
  void aLineThatDiesDuringATransferIsNoticedAtBothEnds() throws IOException {
    List<Integer> far = List.of(2, 3);
    nodes.lab().connect(List.of(1), far, NARROW);
    for (int host = 1; host <= 3; host++) {
      nodes.start(host, "rs0");
    }
    Document preferred = LabNodes.member(1).append("priority", 2);
    Document fromPrimary = new Document("chainingAllowed", false);
    nodes.form("rs0", fromPrimary, preferred, LabNodes.member(2), LabNodes.member(3));
    assertThat(writes(1, WriteConcern.W3)).isTrue();
    Stopwatch watch = new Stopwatch(nodes.lab(), 2);
    LARGE_DOCUMENT.insertInto(collection(1, "scans"));
    nodes.await(2, "to begin", watch::hasFlowed);

    nodes.lab().connect(List.of(1), far, Line.DEAD);
    nodes.await(1, "to step down", () -> !nodes.isPrimary(1));
    nodes.await(
        2,
        "to go on with host 3",
        () ->
            far.stream()
                .anyMatch(host -> nodes.isPrimary(host) && writes(host, WriteConcern.MAJORITY)));

    nodes.lab().connect(List.of(1), far, NARROW);
    nodes.await(1, "to roll back", () -> collection(1, "scans").countDocuments() == 0);
  }

  private boolean writes(int host, WriteConcern concern) {
    return collection(host, "marks")
        .withWriteConcern(concern.withWTimeout(1, TimeUnit.MINUTES))
        .insertOne(new Document())
        .wasAcknowledged();
  }

  private MongoCollection<Document> collection(int host, String name) {
    return nodes.client(host).getDatabase("shop").getCollection(name);
  }
}
