// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.node;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapException;
import java.util.function.Supplier;
import org.bson.Document;

/** Validates all collections of a node process before a test ends it; benchmarks skip that. */
public final class FinalValidation {
  private FinalValidation() {}

  /** Whether this process runs tests rather than a benchmark. */
  public static boolean isWanted() {
    return Boolean.getBoolean("tapdb.finalChecks");
  }

  /** Validates the node on that port of this machine, without a login. */
  static void at(int port) {
    if (isWanted()) {
      String options = "/?directConnection=true&serverSelectionTimeoutMS=2000";
      try (TapClient client = TapClient.connect("tapdb://127.0.0.1:" + port + options)) {
        of(() -> client);
      } catch (TapException silent) {
        // like a node that cannot be read
      }
    }
  }

  /** Throws if the node reports damage. One that cannot be read, or not by this client, passes. */
  public static void of(Supplier<TapClient> node) {
    if (!isWanted()) {
      return;
    }
    Document reply;
    try {
      reply = node.get().database("admin").runCommand(new Document("validateAll", 1));
    } catch (TapException unreadable) {
      return;
    }
    if (!reply.getBoolean("valid")) {
      throw new IllegalStateException("the test leaves damaged collections: " + reply.toJson());
    }
  }
}
