// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.backup.client.SourceAddress;
import io.tapdb.replica.link.clone.BackgroundWrites;
import io.tapdb.replica.link.feed.FeedRequest;
import io.tapdb.replica.peer.Peers;
import io.tapdb.tools.definitions.Endpoint;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A running set as a tool uses it: each command goes to the primary, and is sent again to the next
 * one after a failover. So every command must be idempotent. Not thread-safe.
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
  private final Set<HostPort> known = new LinkedHashSet<>();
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
    known.addAll(address.seeds());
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
        chosen = chosen == null ? choose() : chosen;
        return call(chosen, sent, millis);
      } catch (TapdbException failure) {
        failedNanos = failedNanos == null ? Long.valueOf(System.nanoTime()) : failedNanos;
        boolean isLate = (System.nanoTime() - failedNanos) / 1_000_000 >= address.timeoutMillis();
        if (isLate || !isAboutMember(failure)) {
          throw failure;
        }
        chosen = null;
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

  private static boolean isAboutMember(TapdbException failure) {
    return BackgroundWrites.isStepDown(failure)
        || failure.code() == ErrorCode.HOST_UNREACHABLE
        || failure.code() == ErrorCode.NOT_PRIMARY_NO_SECONDARY_OK;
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

  private HostPort choose() {
    List<String> reasons = new ArrayList<>();
    HostPort secondary = null;
    List<HostPort> hosts = new ArrayList<>(known);
    for (int i = 0; i < hosts.size(); i++) {
      HostPort host = hosts.get(i);
      Doc hello = hello(host, reasons);
      if (address.preference() != SourceAddress.Preference.DIRECT) {
        membersIn(hello).filter(known::add).forEach(hosts::add);
      }
      if (hello.get("isWritablePrimary").sameBytes(Value.TRUE)) {
        return host;
      }
      secondary = hello.get("secondary").sameBytes(Value.TRUE) ? host : secondary;
      if (!hello.isEmpty()) {
        reasons.add(host + " is not the primary");
      }
    }
    if (isOnlyRead && secondary != null) {
      return secondary;
    }
    throw new TapdbException(
        ErrorCode.HOST_UNREACHABLE, "found no primary: " + String.join("; ", reasons));
  }

  /** An empty reply if there is none; the reason is noted then. */
  private Doc hello(HostPort host, List<String> reasons) {
    Doc hello;
    try {
      hello = call(host, new DocWriter().put("hello", 1).build(), HELLO_MILLIS);
    } catch (TapdbException failure) {
      if (!isAboutMember(failure)) {
        throw failure;
      }
      reasons.add(failure.getMessage());
      return Doc.EMPTY;
    }
    String set = address.setName();
    if (!set.isEmpty() && !hello.get("setName").sameBytes(Value.of(set))) {
      reasons.add(host + " is not a member of the set '" + set + "'");
      return Doc.EMPTY;
    }
    return hello;
  }

  private static Stream<HostPort> membersIn(Doc hello) {
    List<String> names = new ArrayList<>();
    FieldCursor each = (hello.has("hosts") ? hello.get("hosts").doc() : Doc.EMPTY).fields();
    while (each.next()) {
      names.add(each.value().string());
    }
    return names.stream().flatMap(name -> HostPort.parse(name).stream());
  }

  private Doc call(HostPort host, Doc command, long millis) {
    CompletableFuture<Doc> answer = new CompletableFuture<>();
    peers.call(
        host,
        command,
        millis,
        new Peers.ReplyListener() {
          @Override
          public void replied(Doc reply) {
            answer.complete(reply);
          }

          @Override
          public void failed(String reason) {
            int code = ErrorCode.HOST_UNREACHABLE.code();
            answer.complete(
                new DocWriter().put("code", code).put("errmsg", host + ": " + reason).build());
          }
        });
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
