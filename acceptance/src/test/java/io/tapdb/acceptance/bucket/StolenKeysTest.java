// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.bucket;

import static io.tapdb.acceptance.bucket.Bucket.awaitLine;
import static io.tapdb.acceptance.bucket.Bucket.ended;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.s3.S3Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: in a bucket with Object Lock, somebody with the tool's keys destroys nothing. Method: on
 * SeaweedFS, objects are overwritten and deleted beside a follower, and then the set is lost. The
 * commands of docs/reference/backup-storage.md must bring back the last write.
 */
@Tag("release")
@Timeout(900)
class StolenKeysTest {
  private static final Path PAGE =
      Path.of(System.getProperty("tapdb.root"), "docs/reference/backup-storage.md");
  private static final String RESTORE =
      "./tapdb restore --dir s3://backups/rs0 --encryption-key-file backup.key ";

  /** A list has at most a thousand entries on a page. */
  private static final int PAGE_ENTRIES = 1000;

  @TempDir private Path directory;

  @Test
  void theLastStoredMomentOutlivesTheDeletionOfEverything() throws Exception {
    String page = Files.readString(PAGE);
    try (Bucket bucket =
            new Bucket(S3Server.Kind.SEAWEEDFS, directory.resolve("server"), directory);
        LockedBucket locked = new LockedBucket(bucket.server);
        DataCentre centre = new DataCentre(directory.resolve("set"), 1, bucket)) {
      backUp(
          centre,
          locked,
          found(page, "\"Mode\": \"(\\w+)\""),
          Integer.parseInt(found(page, "\"Days\": (\\d+)")));

      List<String> keys = locked.keys();
      // the manifests go last, so that the follower begins no repair meanwhile
      for (String key : keys.reversed()) {
        locked.overwrite(key);
        locked.delete(key);
      }
      Ledger.Moment last = centre.ledger.end();
      centre.awaitStored(last.time());
      centre.burn();
      locked.keys().forEach(locked::delete);
      locked.assertNoVersionCanBeRemoved();
      assertThat(locked.keys()).isEmpty();
      // the sound version of one file is then on a later page than its newest
      String file = keys.stream().filter(key -> key.contains("/files/")).toList().getLast();
      IntStream.range(0, PAGE_ENTRIES).forEach(each -> locked.overwrite(file));

      Path dbpath = restoreBy(page, bucket);
      try (NodeUnderTest node = NodeUnderTest.start(dbpath, "--oplogSize=64")) {
        centre.ledger.assertIsAt(last, "mongodb://127.0.0.1:" + node.port());
      }
    }
  }

  /** The first objects get a lock of one day, as if they were old, and in the weaker mode. */
  private static void backUp(DataCentre centre, LockedBucket locked, String mode, int days)
      throws Exception {
    locked.lockFor("GOVERNANCE", 1);
    centre.ledger.addScan(12 << 20);
    awaitLine(centre.follower(), "Backup ");
    centre.awaitStored(centre.ledger.moment().time());
    locked.lockFor(mode, days);
    Instant wanted = Instant.now().plus(Duration.ofDays(days)).minusSeconds(1);

    assertThat(ended(centre.startBackup(), 0)).doesNotContain("not extended", "overwritten");
    assertThat(locked.keys())
        .anyMatch(key -> key.contains("/keys/"))
        .anyMatch(key -> key.contains("/log/"))
        .map(locked::lockOf)
        .allSatisfy(lock -> assertThat(lock.modeAsString()).isEqualTo(mode))
        .allSatisfy(lock -> assertThat(lock.retainUntilDate()).isAfter(wanted));
  }

  private Path restoreBy(String page, Bucket bucket) throws Exception {
    List<String> commands =
        page.lines()
            .filter(line -> line.startsWith(RESTORE))
            .map(line -> line.substring(RESTORE.length()))
            .toList();
    assertThat(commands).hasSize(2);
    String time =
        found(ended(bucket.start("restore", commands.getFirst()), 1), "--bucket-at (\\d\\S+)");
    Path dbpath = directory.resolve("restored");
    Object[] words =
        Stream.of(commands.getLast().replaceFirst("\\d{4}-\\S+", time).split(" ", -1))
            .map(word -> word.equals("restored") ? dbpath.toString() : word)
            .toArray();
    assertThat(ended(bucket.start("restore", words), 0)).contains("Restored ");
    return dbpath;
  }

  private static String found(String text, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }
}
