// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.link;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapException;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.set.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.bson.Document;

/**
 * One of the two sets.
 *
 * @param name a letter
 * @param client writes at {@code majority}
 */
public record Side(String name, TestCluster set, TapClient client) {
  private static final Duration CATCHING_UP = Duration.ofMinutes(2);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

  /** The addresses of its members. */
  public List<String> hosts() {
    return IntStream.range(0, set.size()).mapToObj(set::host).toList();
  }

  /** How a link of the other set names this one. */
  public String uri() {
    return "tapdb://" + String.join(",", hosts());
  }

  /** Runs an administrator's command on the primary. */
  Document admin(Document command) {
    return client.database("admin").runCommand(command);
  }

  /** The links of this set with their states. */
  public List<Document> links() {
    return admin(new Document("replicationReport", 1)).getList("links", Document.class);
  }

  /** Repeats work that an election or a busy machine has interrupted; it must be idempotent. */
  public static <T> T retrying(Supplier<T> work) {
    AtomicReference<T> result = new AtomicReference<>();
    BooleanSupplier succeeds =
        () -> {
          result.set(work.get());
          return true;
        };
    // a last try lets its failure through
    return becomesTrue(succeeds) ? result.get() : work.get();
  }

  /** Whether the condition holds once links have had time to catch up. */
  static boolean becomesTrue(BooleanSupplier condition) {
    return Waiting.holdsWithin(CATCHING_UP, BETWEEN_LOOKS, () -> holds(condition));
  }

  private static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (TapException notNow) {
      return false;
    }
  }
}
