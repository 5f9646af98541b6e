// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.Status;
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
  /** Begins the reason of a connection whose login was refused. */
  static final String FAILED = "the login failed: ";

  /** Ends the reason of a connection that was closed before the login got any answer. */
  static final String UNANSWERED =
      "; it may require TLS, refuse this node's certificate, or be older than 0.5.0";

  /** Ends the reason of a handshake that the other end has not answered in TLS. */
  private static final String WITHOUT_TLS =
      "; it may not speak TLS, as no version before 0.5.0 does:"
          + " upgrade it, and start it with --tlsMode";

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
            .schedule(() -> fail("no answer in time"), LoginFrames.SECONDS, TimeUnit.SECONDS);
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
   * An end that speaks TLS sends an alert when it refuses. Any other hangs up, answers in its own
   * protocol, or takes the greeting for the start of a long message and waits for the rest.
   */
  private void handshakeFailed(Throwable cause) {
    boolean isPlain = cause instanceof NotSslRecordException;
    boolean isUnanswered =
        cause instanceof SslHandshakeTimeoutException || !(cause instanceof SSLException);
    fail(
        "the TLS handshake failed: "
            + (isPlain ? "the answer is not TLS" : RepeatedWarnings.reason(cause))
            + (isPlain || isUnanswered ? WITHOUT_TLS : ""));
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
      fail(FAILED + reason);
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
      fail(reason);
    } else if (peers.security().isLoginRequired()) {
      fail(reason + UNANSWERED);
    } else {
      skipsLogin.set(true);
      warnWithoutLogin(reason);
      end(reason);
    }
  }

  private void fail(String reason) {
    if (!ended) {
      peers.warnings().warn(LOG_FAILED, "Cannot connect to a member", member.toString(), reason);
      end(reason);
    }
  }

  private void end(String reason) {
    ended = true;
    timeout.cancel(false);
    context.fireExceptionCaught(Status.UNAVAILABLE.withDescription(reason).asRuntimeException());
    var unused = context.close();
  }
}
