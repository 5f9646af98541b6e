// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.acceptance.bucket.Bucket;
import io.tapdb.harness.s3.S3Server;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Seeds;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: the guarantees hold with the parts that the simulator replaces by fakes. Method: a set of
 * the release whose launcher {@code -Dlife.from} names goes through a {@link RealLife}. With {@code
 * -Dlife.skipUpgrade} it stays on that release.
 */
@Tag("release")
@Timeout(1800)
class RealLifeTest {
  private static final SetShape SHAPE =
      SetShape.of(3)
          .withOption("--memoryMB", "768")
          .withOption("--httpPort", "0")
          .withParameter("scrubMBPerSec", 1000)
          .withParameter("comparisonTimePercent", 100);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void guaranteesHoldThroughAnUpgradeAndFaults() throws Exception {
    String release = System.getProperty("life.from");
    assumeTrue(release != null, "acceptance/upgrade/life runs this test");
    long seed = Long.getLong("seed", System.currentTimeMillis());
    System.out.println("life: -Dseed=" + seed + ", in " + directory);
    try (Bucket bucket = new Bucket(S3Server.Kind.SEAWEEDFS, directory.resolve("s3"), directory);
        TestCluster set = TestCluster.start(directory.resolve("set"), SHAPE, release);
        RealLife life = new RealLife(set, directory)) {
      assertThat(life.play(bucket, Boolean.getBoolean("life.skipUpgrade"), Seeds.random(seed)))
          .as("violations with -Dseed=%d", seed)
          .isEmpty();
    }
  }
}
