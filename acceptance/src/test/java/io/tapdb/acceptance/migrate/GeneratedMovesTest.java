// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.product.Product;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: exit code 0 of {@code tapdb migrate} always means that both sides are equal, and it fails
 * only if they are not. Method: each seed is a {@link Trial} on the same two servers.
 */
class GeneratedMovesTest {
  /** Expiry would change both sides while they are compared. */
  private static final String NO_EXPIRY = "--setParameter=ttlMonitorEnabled=false";

  @TempDir private Path directory;

  /** Always the same seeds, or those of {@code -Dseed=N} or {@code -Donly=N,M}. */
  @Test
  @Tag("release")
  void someMovesEndEqual() throws IOException, InterruptedException {
    String seeds = System.getProperty("only", System.getProperty("seed", "139,1"));
    run(Stream.of(seeds.split(",", -1)).mapToLong(Long::parseLong));
  }

  @Test
  @Tag("soak")
  void anHourOfMovesEndsEqual() throws IOException, InterruptedException {
    long end = System.nanoTime() + Soak.searchTime().toNanos();
    run(LongStream.iterate(Long.getLong("seed", 1), seed -> System.nanoTime() < end, n -> n + 1));
  }

  private void run(LongStream seeds) throws IOException, InterruptedException {
    try (Deployment old =
            new Deployment(Deployment.otherProduct(), directory.resolve("old"), false);
        Deployment tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), false)) {
      old.startSet(1, NO_EXPIRY);
      tapdb.startSet(1, NO_EXPIRY);
      List<String> findings = new ArrayList<>();
      PrimitiveIterator.OfLong each = seeds.iterator();
      while ((findings.isEmpty() || Boolean.getBoolean("keepGoing")) && each.hasNext()) {
        long seed = each.nextLong();
        long begun = System.nanoTime();
        try (Trial trial = new Trial(seed, old, tapdb)) {
          String finding = findingOf(trial);
          long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
          System.out.println("seed " + seed + ": " + trial + ", " + seconds + " s" + finding);
          if (!finding.isEmpty()) {
            findings.add("failed with -Dseed=" + seed + finding);
          }
        }
      }
      assertThat(findings).withFailMessage(() -> String.join("\n", findings)).isEmpty();
    }
  }

  private static String findingOf(Trial trial) throws IOException, InterruptedException {
    try {
      trial.run();
      return "";
    } catch (Trial.Finding | IllegalStateException found) {
      return ": " + found.getMessage();
    }
  }
}
