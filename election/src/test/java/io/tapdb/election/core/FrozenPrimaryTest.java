// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.config.Configs;
import io.tapdb.election.config.SetConfig;
import io.tapdb.testkit.Seeds;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A set whose primary freezes has a new one after the election timeout and at most two seconds,
 * even if several members run at once. There is no evidence, as the process still exists.
 */
class FrozenPrimaryTest {
  private static final int SEEDS = 300;
  private static final int LOOK_MILLIS = 20;
  private static final long MAX_AFTER_TIMEOUT = 2000;
  private static final int[] TIMEOUTS = {2000, 10_000};

  @Test
  @Tag("full")
  void anotherLeadsSoonAfterTheElectionTimeoutOfAFrozenOne() {
    forEachSet(primary -> primary.paused = true);
  }

  @Test
  @Tag("full")
  void anotherLeadsSoonAfterTheElectionTimeoutOfOneThatIsCutOff() {
    forEachSet(
        primary ->
            primary.set.nodes.forEach(
                other -> {
                  primary.set.wire.cut.add(primary.id + ">" + other.id);
                  primary.set.wire.cut.add(other.id + ">" + primary.id);
                }));
  }

  private static void forEachSet(Consumer<VirtualNode> fault) {
    Seeds.forEach(
        SEEDS,
        random -> {
          int timeout = TIMEOUTS[random.nextInt(TIMEOUTS.length)];
          VirtualSet set = led(random, timeout);
          VirtualNode primary = set.writable();
          fault.accept(primary);
          awaitAnother(set, primary, timeout + MAX_AFTER_TIMEOUT);
        });
  }

  private static void awaitAnother(VirtualSet set, VirtualNode former, long max) {
    long since = set.now;
    while (set.writable() == null || set.writable() == former) {
      set.run(LOOK_MILLIS);
      assertThat(set.now - since).as(set.transcript::toString).isLessThan(max);
    }
  }

  private static VirtualSet led(RandomGenerator random, int timeout) {
    int size = random.nextBoolean() ? 3 : 5;
    SetConfig plain = Configs.ordinary(size);
    SetConfig config =
        plain.withSettings(
            plain
                .settings()
                .withTimeouts(plain.settings().timeouts().withElectionTimeout(timeout)));
    VirtualSet set = new VirtualSet(random.nextInt(), size).started(config);
    set.wire.jitter = random.nextInt(1, 30);
    awaitAnother(set, null, 3L * timeout);
    set.run(random.nextInt(5000));
    return set;
  }
}
