// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.tapdb.server.port.Arrival;
import io.tapdb.server.port.Caller;

/**
 * HTTP/2 flow control for one connection. By itself, gRPC lets a client send a message to the end
 * once it has started. Here a stream with a large message gets no further credit until its {@link
 * Arrival} is admitted; other streams continue, because gRPC never limits the connection as a
 * whole. But every stream begins with credit, so while memory is tight, a socket whose long
 * messages all wait is not read.
 *
 * <p>That first credit is small, so that all calls of a connection can wait at once. A stream gets
 * the full window when it has sent some kilobytes and does not have to wait.
 *
 * <p>Confined to the connection's event loop.
 */
final class PacedFlowController extends Http2ConnectionAdapter implements Http2LocalFlowController {
  /** The credit with which a stream begins. */
  static final int FIRST_WINDOW_BYTES = 64 * 1024;

  private static final int FULL_WINDOW_BYTES = 4 << 20;

  /** How often a paused socket looks whether memory is still tight. */
  private static final long PAUSE_MILLIS = 250;

  /** The most that may wait to be read, in all streams together, before a login. */
  private static final int UNREAD_BEFORE_LOGIN = 1 << 20;

  private final Channel channel;
  private final Http2Stream wholeConnection;
  private final Http2LocalFlowController usual;
  private final Http2Connection.PropertyKey key;
  private final Caller caller;
  private final CallPacer pacer;
  private final SignsOfLife signs;

  /** Bytes of all streams that gRPC has not read yet. */
  private long unread;

  private boolean refused;
  private boolean paused;
  private boolean looksAgain;

  private PacedFlowController(
      Channel channel, Http2Connection connection, Caller caller, SignsOfLife signs) {
    this.signs = signs;
    this.caller = caller;
    this.channel = channel;
    this.wholeConnection = connection.connectionStream();
    this.usual = connection.local().flowController();
    this.key = connection.newKey();
    this.pacer = new CallPacer(caller.pacer(), caller::isLimited, this::pauseOrResume);
  }

  /** Replaces the flow controller of a connection that gRPC serves. */
  static void of(Channel channel, Caller caller) {
    ChannelHandlerContext http2 = channel.pipeline().context(Http2ConnectionHandler.class);
    Http2Connection connection = ((Http2ConnectionHandler) http2.handler()).connection();
    SignsOfLife signs = new SignsOfLife(http2);
    PacedFlowController window = new PacedFlowController(channel, connection, caller, signs);
    connection.addListener(window);
    connection.local().flowController(window);
    channel.pipeline().addFirst(window.new ReadGate()).addBefore(http2.name(), null, window.pacer);
    channel.pipeline().addFirst(signs).addFirst(new PacedClose(http2, caller));
    caller.memory().open();
    channel.closeFuture().addListener(closed -> caller.memory().close());
  }

  private final class ReadGate extends ChannelDuplexHandler {
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      caller.pacer().endOfReading();
      context.fireChannelReadComplete();
    }

    /** HTTP/2 and TLS ask for more bytes by themselves when automatic reading is off. */
    @Override
    public void read(ChannelHandlerContext context) {
      if (!paused) {
        context.read();
      }
    }
  }

  private void pauseOrResume() {
    boolean waitsForMemory = caller.memory().decidePause();
    boolean pause = waitsForMemory || pacer.holdsBytes();
    if (pause != paused) {
      paused = pause;
      channel.config().setAutoRead(!pause);
      if (!pause) {
        // the handover may have switched automatic reading on meanwhile, to no effect
        channel.read();
      }
    }
    if (waitsForMemory && !looksAgain) {
      looksAgain = true;
      caller.memory().later(PAUSE_MILLIS, this::lookAgain);
    }
  }

  private void lookAgain() {
    looksAgain = false;
    pauseOrResume();
  }

  @Override
  public void receiveFlowControlledFrame(
      Http2Stream stream, ByteBuf data, int padding, boolean endOfStream) throws Http2Exception {
    if (stream == null) {
      // late data of a stream that was reset: it counts only for the connection
      usual.receiveFlowControlledFrame(null, data, padding, endOfStream);
      return;
    }
    InboundStream state = stream.getProperty(key);
    if (state == null) {
      widen(wholeConnection);
      state = new InboundStream(caller.memory(), held -> release(stream, held));
      stream.setProperty(key, state);
    }
    state.received(data, padding);
    usual.receiveFlowControlledFrame(stream, data, padding, endOfStream);
    unread += data.readableBytes() + padding;
    if (caller.isLimited() && (state.needsLogin() || unread > UNREAD_BEFORE_LOGIN)) {
      throw refusal();
    }
    if (state.isWithinLongMessage()) {
      signs.receiving();
    }
  }

  /**
   * An error of the connection, as its calls are out of reach from here. Thrown, it keeps this
   * frame and all later ones from gRPC, and says why in a GOAWAY frame.
   */
  private Http2Exception refusal() {
    refused = true;
    caller.closeWhenItHasRead();
    return Http2Exception.connectionError(
        Http2Error.ENHANCE_YOUR_CALM,
        "log in first: until then, messages are uncompressed and have at most %d bytes",
        Caller.BYTES_BEFORE_LOGIN);
  }

  @Override
  public boolean consumeBytes(Http2Stream stream, int bytes) throws Http2Exception {
    if (refused) {
      // Netty returns the refused frame twice, and the error for that would replace the refusal
      return false;
    }
    if (stream == null) {
      return usual.consumeBytes(null, bytes);
    }
    InboundStream state = stream.getProperty(key);
    unread -= state == null ? 0 : bytes;
    boolean withheld = state != null && state.taken(bytes);
    pauseOrResume();
    return !withheld && giveCredit(stream, state, bytes);
  }

  /** Returns whether there may be a frame to flush. */
  private boolean giveCredit(Http2Stream stream, InboundStream state, int bytes)
      throws Http2Exception {
    boolean widened = state != null && state.consumed() > FIRST_WINDOW_BYTES / 4 && widen(stream);
    return usual.consumeBytes(stream, bytes) || widened;
  }

  /** Gives a stream the full window; false if it has that already. */
  private boolean widen(Http2Stream stream) throws Http2Exception {
    int missing = FULL_WINDOW_BYTES - usual.initialWindowSize(stream);
    if (missing > 0) {
      usual.incrementWindowSize(stream, missing);
    }
    return missing > 0;
  }

  private void release(Http2Stream stream, int held) {
    pauseOrResume();
    try {
      if (giveCredit(stream, stream.getProperty(key), held)) {
        channel.flush();
      }
    } catch (Http2Exception broken) {
      channel.pipeline().fireExceptionCaught(broken);
    }
  }

  @Override
  public void onStreamClosed(Http2Stream stream) {
    InboundStream state = stream.removeProperty(key);
    if (state != null) {
      unread -= state.unread();
      state.close();
      pauseOrResume();
    }
  }

  @Override
  public Http2LocalFlowController frameWriter(Http2FrameWriter writer) {
    usual.frameWriter(writer);
    return this;
  }

  @Override
  public int unconsumedBytes(Http2Stream stream) {
    return usual.unconsumedBytes(stream);
  }

  @Override
  public int initialWindowSize(Http2Stream stream) {
    return usual.initialWindowSize(stream);
  }

  @Override
  public void channelHandlerContext(ChannelHandlerContext context) throws Http2Exception {
    usual.channelHandlerContext(context);
  }

  @Override
  public void initialWindowSize(int size) throws Http2Exception {
    usual.initialWindowSize(size);
  }

  @Override
  public int initialWindowSize() {
    return usual.initialWindowSize();
  }

  @Override
  public int windowSize(Http2Stream stream) {
    return usual.windowSize(stream);
  }

  @Override
  public void incrementWindowSize(Http2Stream stream, int delta) throws Http2Exception {
    usual.incrementWindowSize(stream, delta);
  }
}
