// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.bucket;

import static io.tapdb.acceptance.bucket.Bucket.awaitLine;
import static io.tapdb.acceptance.bucket.Bucket.ended;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.s3.S3Proxy.Request;
import io.tapdb.harness.s3.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: a bucket and its key bring back a moment of a set that is lost, whatever went wrong during
 * the backups, and the bucket alone shows nothing. Method: a set is backed up and followed under
 * writes, through some {@link Trouble}. As soon as its members say that a moment is stored, they
 * are killed and deleted. The restored data must be what the writing client knows of that moment.
 */
@Timeout(900)
class LostDataCentreTest {
  /** This is more than one request of the tool takes. */
  private static final int LARGE_DOCUMENT_BYTES = 12 << 20;

  @TempDir private Path directory;

  @Test
  @Tag("release")
  void severalTroublesInARow() throws Exception {
    run(
        S3Server.Kind.SEAWEEDFS,
        List.of(
            Trouble.KILLED_TOOLS,
            Trouble.SERVER_AWAY,
            Trouble.FULL_BUCKET,
            Trouble.THROTTLING,
            Trouble.MANY_OBJECTS),
        false);
  }

  @Test
  @Tag("soak")
  @Timeout(3600)
  void aThousandObjectsOfOplog() throws Exception {
    run(S3Server.Kind.SEAWEEDFS, List.of(Trouble.LONG_OPLOG), true);
  }

  static Stream<Arguments> serversAndTroubles() {
    Set<Trouble> troubles = EnumSet.complementOf(EnumSet.of(Trouble.LONG_OPLOG));
    return Stream.of(S3Server.Kind.values())
        .flatMap(kind -> troubles.stream().map(trouble -> Arguments.of(kind, trouble)));
  }

  @ParameterizedTest
  @MethodSource("serversAndTroubles")
  @Tag("release")
  void oneTroubleAtLength(S3Server.Kind kind, Trouble trouble) throws Exception {
    run(kind, List.of(trouble), true);
  }

  private void run(S3Server.Kind kind, List<Trouble> troubles, boolean isLong) throws Exception {
    Path members = directory.resolve("set");
    try (Bucket bucket = new Bucket(kind, directory.resolve("server"), directory);
        DataCentre centre =
            new DataCentre(members, Integer.getInteger("members", isLong ? 3 : 1), bucket)) {
      Secrets keys = keys(bucket);
      Secrets data = data(centre);
      centre.ledger.addScan(LARGE_DOCUMENT_BYTES);
      awaitLine(centre.follower(), "Backup ");
      assertThat(keys.in(Bucket.commandLine(centre.follower()))).isEmpty();
      for (Trouble trouble : troubles) {
        trouble.happen(centre, isLong);
      }
      Ledger.Moment during = centre.ledger.moment();
      if (isLong) {
        assertThat(ended(centre.startBackup(), 0)).contains(" is complete");
      }
      Ledger.Moment after = centre.ledger.moment();
      centre.awaitStored(after.time());

      centre.burn();
      assertThat(keys.in(Files.readString(centre.set.log(0), ISO_8859_1))).isEmpty();
      assertThat(data.below(centre.set.dataDirectory(0)))
          .as("the search works")
          .hasSameElementsAs(data.texts());
      NodeUnderTest.delete(members);

      assertRestores(centre, after);
      if (isLong) {
        // this one needs what was stored during the trouble
        assertRestores(centre, during);
        assertThat(ended(bucket.start("restore", "--check"), 0)).endsWith("no damage");
        assertThat(ended(bucket.start("restore", "--drill"), 0)).contains(": equal");
      }
      assertShowsNothing(bucket, keys, data);
      assertWrittenOnce(bucket);
      if (troubles.contains(Trouble.MANY_OBJECTS) || troubles.contains(Trouble.LONG_OPLOG)) {
        assertThat(bucket.proxy.succeeded()).anyMatch(each -> each.is("GET", "continuation-token"));
      }
    }
  }

  private static Secrets keys(Bucket bucket) {
    return new Secrets(
        List.of(new String(bucket.key, ISO_8859_1), S3Server.SECRET_KEY, Bucket.PASSWORD));
  }

  private static Secrets data(DataCentre centre) {
    Document users = new Document("usersInfo", DataCentre.USER).append("showCredentials", true);
    String passwordKey =
        centre
            .set
            .admin(centre.set.awaitPrimary(), users)
            .getList("users", Document.class)
            .getFirst()
            .getEmbedded(List.of("credentials", "SCRAM-SHA-256", "storedKey"), String.class);
    return new Secrets(
        List.of(
            Ledger.DATABASE,
            Ledger.ACCOUNTS,
            Ledger.INDEX,
            Ledger.FIELD,
            Ledger.TEXT,
            DataCentre.USER,
            passwordKey,
            centre.set.host(0)));
  }

  private void assertRestores(DataCentre centre, Ledger.Moment moment) throws Exception {
    Path dbpath = directory.resolve("restored");
    assertThat(
            ended(centre.bucket.start("restore", "--until", moment.time(), "--dbpath", dbpath), 0))
        .contains("Restored ");
    try (NodeUnderTest node = NodeUnderTest.start(dbpath, "--oplogSize=64")) {
      centre.ledger.assertIsAt(moment, "mongodb://127.0.0.1:" + node.port());
    }
    NodeUnderTest.delete(dbpath);
  }

  private static void assertShowsNothing(Bucket bucket, Secrets keys, Secrets data)
      throws IOException {
    Path objects = bucket.download();
    String requests = bucket.proxy.received().toString();
    assertThat(objects.resolve(Bucket.PREFIX + "/log")).isNotEmptyDirectory();
    for (Secrets secrets : List.of(keys, data)) {
      assertThat(secrets.below(objects)).as("in the bucket").isEmpty();
      assertThat(secrets.in(requests)).as("in the names and headers of requests").isEmpty();
    }
    assertThat(keys.in(bucket.printed())).as("in the output of the tools").isEmpty();
    // without a build, each tool unpacks RocksDB's library there, and a killed one leaves it
    assertThat(bucket.temporary.toFile().list())
        .as("left on the machine")
        .allMatch(name -> name.startsWith("librocksdbjni"));
  }

  /** A file that the tool knows to be stored is not sent again, unless it was deleted meanwhile. */
  private static void assertWrittenOnce(Bucket bucket) {
    Set<String> stored = new HashSet<>();
    for (Request each : bucket.proxy.succeeded()) {
      if (each.is("DELETE", "/files/")) {
        stored.remove(each.target());
      } else if (each.is("PUT", "/files/")) {
        assertThat(stored.add(each.target())).as("%s is sent once", each.target()).isTrue();
      }
    }
    assertThat(stored).as("an upload in parts").anyMatch(target -> target.contains("partNumber=2"));
  }
}
