// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.print.Printable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.bson.Document;

/** The server's state for the prompt, if it answers quickly. */
final class ServerState {
  private static final int TIMEOUT_MILLIS = 100;

  private final Supplier<TapClient> client;
  private String role = "";

  ServerState(Supplier<TapClient> client) {
    this.client = client;
  }

  /** The prompt: set name and member state, if there is a set, and the database. */
  String prompt(String database) {
    CompletableFuture<Document> hello =
        client.get().database("admin").async().runCommand(new Document("hello", 1));
    try {
      role =
          roleOf(
              hello.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS),
              client.get().uri().directConnection());
    } catch (TimeoutException | ExecutionException unknown) {
      hello.cancel(true);
      role = role.isEmpty() || role.endsWith("? ") ? role : role.strip() + "? ";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Printable.line(role + database) + "> ";
  }

  /**
   * The part of the prompt about a replica set.
   *
   * @param direct whether the user connected to this member in particular
   */
  static String roleOf(Document hello, boolean direct) {
    String set = hello.getString("setName");
    if (set == null) {
      return "";
    }
    String role = "other";
    if (hello.getBoolean("isWritablePrimary", false)) {
      role = "primary";
    } else if (hello.getBoolean("secondary", false)) {
      role = "secondary";
    } else if (hello.getBoolean("arbiterOnly", false)) {
      role = "arbiter";
    }
    return set + " [" + (direct ? "direct: " : "") + role + "] ";
  }
}
