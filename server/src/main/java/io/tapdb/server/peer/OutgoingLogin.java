// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.concurrent.Future;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.server.peer.CallFailure.Kind;
import io.tapdb.server.port.ProtocolRouter;
import io.tapdb.server.port.RepeatedWarnings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * Takes a new connection to a member through TLS and the login, and only then lets gRPC see that it
 * is open. So no call is ever sent to, or answered by, an end that has not proved itself; and to
 * gRPC a failed login is a connection that never came about, which {@link Watch} does not mistake
 * for the death of a process.
 *
 * <p>Confined to the connection's event loop.
 */
final class OutgoingLogin extends ByteToMessageDecoder {
  /** Ends the reason of a connection that was closed before the login got any answer. */
  private static final String UNANSWERED =
      "; it may require TLS, refuse this node's certificate, or be older than 0.5.0";

  private static final int LOG_FAILED = 7312220;
  private static final int LOG_WITHOUT_LOGIN = 7312221;

  private final HostPort member;
  private final PeerContext peers;
  private final AtomicBoolean skipsLogin;
  private ChannelHandlerContext context;
  private Future<?> timeout;
  private MemberSecurity.Proof proof;
  private boolean shakesHands;
  private boolean awaitsReply;
  private boolean answered;
  private boolean ended;

  /**
   * The beginning of one connection.
   *
   * @param skipsLogin whether the next connection to that member goes without a login
   */
  OutgoingLogin(HostPort member, PeerContext peers, AtomicBoolean skipsLogin) {
    this.member = member;
    this.peers = peers;
    this.skipsLogin = skipsLogin;
  }

  @Override
  public void channelActive(ChannelHandlerContext active) {
    context = active;
    timeout =
        context
            .executor()
            .schedule(
                () -> fail(CallFailure.other("no answer in time")),
                LoginFrames.SECONDS,
                TimeUnit.SECONDS);
    SslHandler tls = peers.security().tlsTo(member).orElse(null);
    if (tls == null) {
      logIn(null);
      return;
    }
    shakesHands = true;
    tls.handshakeFuture()
        .addListener(
            done -> {
              if (done.isSuccess()) {
                shakesHands = false;
                logIn(tls.engine().getSession());
              } else {
                handshakeFailed(done.cause());
              }
            });
    context.pipeline().addFirst(tls);
  }

  /**
   * Only an answer in another protocol shows that an end does not speak TLS. A node without TLS may
   * also hang up or stay silent, but so does one that gets no processor.
   */
  private void handshakeFailed(Throwable cause) {
    String failed = "the TLS handshake failed: ";
    fail(
        switch (cause) {
          case NotSslRecordException _ ->
              CallFailure.other(
                  failed
                      + "the answer is not TLS; start it with --tlsMode, which needs version 0.5.0 or later");
          case SslHandshakeTimeoutException _ ->
              CallFailure.other(
                  "the TLS handshake got no answer in time; it may be overloaded, frozen or cut off");
          case SSLException _ -> CallFailure.other(failed + RepeatedWarnings.reason(cause));
          default ->
              new CallFailure(
                  Kind.BROKEN,
                  failed
                      + RepeatedWarnings.reason(cause)
                      + "; it may be overloaded, or run without --tlsMode");
        });
  }

  private void logIn(SSLSession session) {
    proof = skipsLogin.getAndSet(false) ? null : peers.security().proof(session).orElse(null);
    if (proof == null) {
      open();
      return;
    }
    var unused = context.writeAndFlush(Unpooled.copyInt(ProtocolRouter.MEMBER_LOGIN));
    step(null);
  }

  /** Deriving a key takes too long for the event loop, which also carries heartbeats. */
  private void step(Doc reply) {
    peers
        .threads()
        .waiting()
        .execute(
            () -> {
              try {
                Doc command = proof.next(reply);
                onLoop(() -> send(command));
              } catch (RuntimeException failed) {
                onLoop(() -> refused(RepeatedWarnings.reason(failed)));
              }
            });
  }

  private void onLoop(Runnable step) {
    try {
      context.executor().execute(step);
    } catch (RejectedExecutionException closed) {
      // the node is shutting down, and the connection is gone with its event loop
    }
  }

  private void send(Doc command) {
    if (command == null) {
      open();
    } else if (!ended) {
      awaitsReply = true;
      var unused = context.writeAndFlush(LoginFrames.of(command));
    }
  }

  @Override
  protected void decode(ChannelHandlerContext from, ByteBuf in, List<Object> out)
      throws IOException {
    if (!awaitsReply) {
      throw new IOException("the other end does not speak the login of members");
    }
    Doc reply = LoginFrames.read(in);
    if (reply != null) {
      awaitsReply = false;
      answered = true;
      step(reply);
    }
  }

  private void refused(String reason) {
    if (peers.security().isLoginRequired()) {
      fail(new CallFailure(Kind.LOGIN_REFUSED, reason));
    } else if (!ended) {
      warnWithoutLogin(reason);
      open();
    }
  }

  private void warnWithoutLogin(String reason) {
    peers
        .warnings()
        .warn(
            LOG_WITHOUT_LOGIN,
            "Connecting to a member without a login, as transitionToAuth allows",
            member.toString(),
            reason);
  }

  private void open() {
    if (!ended) {
      ended = true;
      timeout.cancel(false);
      context.fireChannelActive();
      context.pipeline().remove(this);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext from) throws Exception {
    broke("the other end closed the connection");
    super.channelInactive(from);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
    if (context == null) {
      from.fireExceptionCaught(cause);
    } else if (shakesHands) {
      handshakeFailed(cause);
    } else {
      broke(RepeatedWarnings.reason(cause));
    }
  }

  /** Members of a version without logins close a connection that begins with one. */
  private void broke(String reason) {
    if (context == null || ended) {
      return;
    }
    if (proof == null || answered) {
      fail(new CallFailure(Kind.BROKEN, reason));
    } else if (peers.security().isLoginRequired()) {
      fail(new CallFailure(Kind.LOGIN_UNANSWERED, reason + UNANSWERED));
    } else {
      skipsLogin.set(true);
      warnWithoutLogin(reason);
      end(new CallFailure(Kind.BROKEN, reason));
    }
  }

  private void fail(CallFailure failure) {
    if (!ended) {
      peers
          .warnings()
          .warn(LOG_FAILED, "Cannot connect to a member", member.toString(), failure.reason());
      end(failure);
    }
  }

  private void end(CallFailure failure) {
    ended = true;
    timeout.cancel(false);
    context.fireExceptionCaught(failure.toException());
    var unused = context.close();
  }
}
