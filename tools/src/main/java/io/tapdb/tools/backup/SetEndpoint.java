// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.SourceAddress;
import io.tapdb.backup.client.SourceChoice;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.TransientError;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.replica.peer.Peers;
import io.tapdb.tools.definitions.Endpoint;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A running set as a tool uses it: each command goes to the primary, and is sent again to the next
 * one after a failover. So every command must be idempotent. Thread-safe.
 */
final class SetEndpoint implements Endpoint {
  private static final long HELLO_MILLIS = 5000;
  private static final long COMMAND_MILLIS = 24 * 3_600_000;
  private static final long EXCHANGE_MILLIS = 30_000;
  private static final long PAUSE_MILLIS = 100;

  private static final Set<String> ROUNDS = Set.of(FeedRequest.COMMAND, "_cloneRelay");

  private final Peers peers;
  private final SourceAddress address;
  private final boolean isOnlyRead;
  private final SourceChoice choice;
  private HostPort chosen;

  /**
   * Connects with the first command.
   *
   * @param isOnlyRead whether a secondary will do while there is no primary, if the address allows
   *     one: it may lag by any amount
   */
  SetEndpoint(Peers peers, SourceAddress address, boolean isOnlyRead) {
    this.peers = peers;
    this.address = address;
    this.isOnlyRead = isOnlyRead && address.preference() != SourceAddress.Preference.PRIMARY;
    this.choice = SourceChoice.ofPrimary(address, this.isOnlyRead);
  }

  @Override
  public Doc run(String database, Doc asked) {
    boolean mayLag = isOnlyRead && asked.firstName().equals(FeedRequest.COMMAND);
    Doc command = mayLag ? FeedRequest.parse(asked).current(false).toDoc() : asked;
    Doc sent = addressed(database, command);
    long millis = carriesRounds(command) ? EXCHANGE_MILLIS : COMMAND_MILLIS;
    Long failedNanos = null;
    while (true) {
      try {
        return call(member(), sent, millis);
      } catch (TapdbException failure) {
        failedNanos = failedNanos == null ? Long.valueOf(System.nanoTime()) : failedNanos;
        boolean isLate = (System.nanoTime() - failedNanos) / 1_000_000 >= address.timeoutMillis();
        if (isLate || !TransientError.NO_PRIMARY.has(failure)) {
          throw failure;
        }
        forgetMember();
        pause();
      }
    }
  }

  /** Such commands never take long, so silence means a lost member. */
  static boolean carriesRounds(Doc command) {
    return ROUNDS.contains(command.firstName());
  }

  /** A call without a database goes to admin, so the rounds of a restore need not be copied. */
  private Doc addressed(String database, Doc command) {
    if (!isOnlyRead && database.equals("admin")) {
      return command;
    }
    DocWriter request = new DocWriter(command.length() + 96).copyAll(command).put("$db", database);
    if (isOnlyRead) {
      request.open("$readPreference").put("mode", "primaryPreferred").close();
    }
    return request.build();
  }

  static void pause() {
    try {
      Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new TapdbException(ErrorCode.INTERRUPTED, "interrupted");
    }
  }

  @Override
  public void runOnMembers(Doc command) {
    Doc config =
        admin("hello").has("setName") ? admin("replSetGetConfig").get("config").doc() : null;
    if (config == null) {
      write("admin", command);
      return;
    }
    for (Doc member : Endpoint.documents(config.get("members"))) {
      if (!member.get("arbiterOnly").sameBytes(Value.TRUE)) {
        HostPort host = HostPort.parse(member.get("host").string()).orElseThrow();
        var unused = call(host, command, EXCHANGE_MILLIS);
      }
    }
  }

  /** The member that gets the commands; if there is none yet, the members are asked in turn. */
  private synchronized HostPort member() {
    Queue<Runnable> greetings = new ArrayDeque<>();
    if (chosen == null) {
      choice.choose(
          (host, answered, unavailable) -> greetings.add(() -> greet(host, answered, unavailable)),
          host -> chosen = host,
          reasons -> {
            throw new TapdbException(ErrorCode.HOST_UNREACHABLE, "found no primary: " + reasons);
          });
    }
    while (chosen == null) {
      greetings.remove().run();
    }
    return chosen;
  }

  private synchronized void forgetMember() {
    chosen = null;
  }

  private void greet(HostPort host, Consumer<Doc> answered, Consumer<String> unavailable) {
    Doc hello;
    try {
      hello = call(host, new DocWriter().put("hello", 1).build(), HELLO_MILLIS);
    } catch (TapdbException failure) {
      if (failure.code() == ErrorCode.COMMAND_NOT_SUPPORTED) {
        throw new TapdbException(failure.code(), host + ": " + failure.getMessage());
      }
      if (!TransientError.NO_PRIMARY.has(failure)) {
        throw failure;
      }
      // the choice names the host itself
      unavailable.accept(failure.getMessage().replace(host + ": ", ""));
      return;
    }
    answered.accept(hello);
  }

  private Doc call(HostPort host, Doc command, long millis) {
    CompletableFuture<Doc> answer = new CompletableFuture<>();
    peers.call(
        host,
        command,
        millis,
        Peers.ReplyListener.of(
            answer::complete,
            reason -> {
              int code = ErrorCode.HOST_UNREACHABLE.code();
              answer.complete(
                  new DocWriter().put("code", code).put("errmsg", host + ": " + reason).build());
            }));
    Doc reply = answer.join();
    if (reply.has("errmsg")) {
      throw Endpoint.error(reply);
    }
    if (reply.has("writeConcernError")) {
      Endpoint.checkWritten(reply);
    }
    return reply;
  }
}
