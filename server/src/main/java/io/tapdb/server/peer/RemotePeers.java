// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.netty.handler.ssl.SslHandler;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.proto.probe.MongoProbe;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.port.RepeatedWarnings;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/**
 * The nodes of another set, for a link or a tool. Commands run there with the privileges of a user,
 * on {@code admin} or the database in their field {@code $db}. A login that is refused, or missing,
 * comes back as the error reply that a client would get. Thread-safe.
 */
public final class RemotePeers extends CallsOnly implements AutoCloseable {
  private static final long PROBE_MILLIS = 2000;

  /** A token may be accepted and expire before the command has been sent again. */
  private static final int RENEWALS = 3;

  /** Asks for nothing, and is unknown to versions without links. */
  private static final Doc PROBE = new DocWriter().put(FeedRequest.COMMAND, 0).build();

  private static final Doc WHO = new DocWriter().put("connectionStatus", 1).build();
  private static final Value UNAUTHORIZED = Value.of(ErrorCode.UNAUTHORIZED.code());

  private static final Doc TOO_OLD =
      error(ErrorCode.COMMAND_NOT_FOUND, "this version of TapDB is too old; upgrade it");

  private static final Doc MONGODB = error(ErrorCode.COMMAND_NOT_SUPPORTED, MongoProbe.FINDING);
  private static final long FINDING_MILLIS = 10_000;

  private final Set<HostPort> answered = ConcurrentHashMap.newKeySet();
  private final Map<HostPort, CompletableFuture<Boolean>> findings = new ConcurrentHashMap<>();
  private final PeerThreads threads;
  private final RemoteTls tls;
  private final GrpcPeers peers;
  private final GrpcPeers withoutLogin;
  private final RemoteLogin login;
  private final Runnable afterClose;

  RemotePeers(Network network, RemoteLogin login, RemoteTls tls, Runnable afterClose) {
    this.threads = network.threads();
    this.tls = tls;
    this.login = login;
    this.afterClose = afterClose;
    this.peers = connections(network, login, tls);
    this.withoutLogin = connections(network, null, tls);
  }

  private static GrpcPeers connections(Network network, RemoteLogin login, RemoteTls tls) {
    return new GrpcPeers(
        network.threads(),
        InetAddress::getAllByName,
        network.partition(),
        network.naming(),
        new PeerContext.Guard(security(login, tls), network.warnings()));
  }

  /** What the connections of a process to other sets share. */
  record Network(
      PeerThreads threads, Partition partition, Sender.Naming naming, RepeatedWarnings warnings) {}

  /**
   * Connections with their own threads, for a tool.
   *
   * @param login null for none
   * @param onFault called with exceptions that escape a listener
   */
  public static RemotePeers open(
      RemoteLogin login, RemoteTls tls, NodeLog log, Consumer<Throwable> onFault) {
    PeerThreads threads = new PeerThreads(onFault);
    Network network =
        new Network(
            threads,
            new Partition(InetAddress::getAllByName),
            new Sender.Naming(() -> 0, Packing.NONE),
            new RepeatedWarnings(log));
    return new RemotePeers(network, login, tls, threads::close);
  }

  private static MemberSecurity security(RemoteLogin login, RemoteTls tls) {
    return new MemberSecurity() {
      @Override
      public Optional<SslHandler> tlsTo(HostPort member) {
        return tls.to(member);
      }

      @Override
      public Optional<Proof> proof(SSLSession session) {
        return Optional.ofNullable(login).map(RemoteLogin::begin);
      }

      @Override
      public boolean isLoginRequired() {
        return true;
      }
    };
  }

  @Override
  public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    if (login == null || login.token() == null) {
      callOnce(to, command, timeoutMillis, listener);
      return;
    }
    callRenewing(to, command, timeoutMillis, listener, RENEWALS);
  }

  @Override
  public Optional<Line> line(HostPort to) {
    return peers.line(to);
  }

  private void callRenewing(
      HostPort to, Doc command, long timeoutMillis, ReplyListener listener, int renewals) {
    Runnable again = () -> callRenewing(to, command, timeoutMillis, listener, renewals - 1);
    callOnce(
        to,
        command,
        timeoutMillis,
        new ReplyListener() {
          @Override
          public void begun(Doc preface) {
            listener.begun(preface);
          }

          @Override
          public boolean isWanted() {
            return listener.isWanted();
          }

          @Override
          public boolean isCharged(long bytes) {
            return listener.isCharged(bytes);
          }

          @Override
          public void foundNoRoom(long bytes, String reason) {
            listener.foundNoRoom(bytes, reason);
          }

          @Override
          public void replied(Doc reply) {
            if (renewals > 0 && login.hasExpiredBy(reply)) {
              renew(to, timeoutMillis, again, listener);
            } else {
              listener.replied(reply);
            }
          }

          @Override
          public void failed(String reason) {
            listener.failed(reason);
          }
        });
  }

  /** Logs in again on the open connection, so that its other calls go on. */
  private void renew(HostPort to, long timeoutMillis, Runnable then, ReplyListener listener) {
    Consumer<String> refuse = why -> listener.replied(refusal(why));
    Doc start;
    try {
      start = login.begin().next(null);
    } catch (TapdbException noToken) {
      refuse.accept(noToken.getMessage());
      return;
    }
    callOnce(
        to,
        start,
        timeoutMillis,
        ReplyListener.of(
            reply -> {
              if (!reply.has("errmsg")) {
                then.run();
              } else if (reply
                  .get("code")
                  .sameBytes(Value.of(ErrorCode.AUTHENTICATION_FAILED.code()))) {
                // a token of another user is taken only on a new connection
                peers.reconnect(to);
                refuse.accept(reply.get("errmsg").string());
              } else {
                listener.replied(reply);
              }
            },
            listener::failed));
  }

  private void callOnce(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    peers.call(
        to,
        command,
        timeoutMillis,
        Awaited.by(listener),
        reply -> {
          answered.add(to);
          if (login != null && reply.get("code").sameBytes(UNAUTHORIZED)) {
            checkLogin(to, () -> listener.replied(reply));
          } else {
            listener.replied(reply);
          }
        },
        failure -> explain(to, failure, listener));
  }

  /** A user that was dropped may be back, but a login happens only when a connection is opened. */
  private void checkLogin(HostPort to, Runnable then) {
    peers.call(
        to,
        WHO,
        PROBE_MILLIS,
        Awaited.WHOLE,
        status -> {
          Value who = status.get("authInfo");
          Value users = who.isDocument() ? who.doc().get("authenticatedUsers") : Value.MISSING;
          if (users.isArray() && users.doc().isEmpty()) {
            peers.reconnect();
          }
          then.run();
        },
        unknown -> then.run());
  }

  private void explain(HostPort to, CallFailure failure, ReplyListener listener) {
    if (failure.droppedBytes() > 0) {
      listener.foundNoRoom(failure.droppedBytes(), failure.reason());
      return;
    }
    switch (failure.kind()) {
      case LOGIN_REFUSED -> listener.replied(refusal(failure.detail()));
      case LOGIN_REQUIRED ->
          listener.replied(
              error(ErrorCode.UNAUTHORIZED, "a login is required, and no credential was given"));
      case LOGIN_UNANSWERED -> checkAge(to, failure.reason(), listener);
      case BROKEN -> checkMongoDb(to, failure.reason(), listener);
      case OTHER -> listener.failed(failure.reason());
    }
  }

  /** A version without logins drops a connection that begins with one, but answers on another. */
  private void checkAge(HostPort to, String reason, ReplyListener listener) {
    withoutLogin.call(
        to,
        PROBE,
        PROBE_MILLIS,
        Awaited.WHOLE,
        reply -> {
          if (reply.get("code").sameBytes(TOO_OLD.get("code"))) {
            listener.replied(TOO_OLD);
          } else {
            listener.failed(reason);
          }
        },
        other -> checkMongoDb(to, reason, listener));
  }

  /**
   * MongoDB hangs up on gRPC. A host that has ever answered is not asked, so failovers do not wait.
   */
  private void checkMongoDb(HostPort to, String reason, ReplyListener listener) {
    if (answered.contains(to)) {
      listener.failed(reason);
      return;
    }
    var unused =
        findings
            .computeIfAbsent(to, this::askMongoDb)
            .thenAccept(
                isMongoDb ->
                    threads.soon(
                        isMongoDb
                            ? () -> listener.replied(MONGODB)
                            : () -> listener.failed(reason)));
  }

  private CompletableFuture<Boolean> askMongoDb(HostPort to) {
    threads.later(FINDING_MILLIS, () -> findings.keySet().remove(to));
    return CompletableFuture.supplyAsync(
            () ->
                MongoProbe.isMongoDb(
                    to.host(), to.port(), tls.to(to).map(SslHandler::engine).orElse(null)),
            threads.waiting())
        .exceptionally(unknown -> false);
  }

  /** The reply for a login that was refused. */
  private Doc refusal(String why) {
    // versions without logins for other sets answer so, with the code of a wrong password
    return why.contains(IncomingLogin.ONLY_MEMBERS)
        ? TOO_OLD
        : error(ErrorCode.AUTHENTICATION_FAILED, "cannot log in with " + login + ": " + why);
  }

  static Doc error(ErrorCode code, String message) {
    return new DocWriter()
        .put("ok", 0.0)
        .put("errmsg", message)
        .put("code", code.code())
        .put("codeName", code.codeName())
        .build();
  }

  @Override
  public void close() {
    peers.close();
    withoutLogin.close();
    afterClose.run();
  }
}
