// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.tapdb.server.port.SocketPacer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * Keeps a socket that opens many calls at once from holding its event loop. One read can bring a
 * thousand, and gRPC would set all of them up before the loop turns to another socket. So reads go
 * to HTTP/2 in slices of some frames, which wait when the socket's turn is over. A slice ends with
 * a frame or with its read, so slicing costs no copy. Confined to that loop.
 *
 * <p>Before a login a slice has one frame. So the socket can be suspended right after the headers
 * of a call, until their token has decided how long its message may be.
 */
final class CallPacer extends ChannelInboundHandlerAdapter {
  static final int SLICE_FRAMES = 8;

  /** A frame begins with the length of what follows its header, in so many bytes. */
  private static final int LENGTH_BYTES = 3;

  private final SocketPacer socketPacer;
  private final BooleanSupplier isBeforeLogin;
  private final Runnable onChange;
  private final Queue<ByteBuf> held = new ArrayDeque<>(0);

  /** What is left of a frame whose length is known; at first, of the client's preface. */
  private int frameBytes = Http2CodecUtil.connectionPrefaceBuf().readableBytes();

  /** The length of the next frame, as far as its bytes have come. */
  private int length;

  private int lengthBytes;

  /**
   * A pacer that holds nothing.
   *
   * @param onChange called when {@link #holdsBytes} may have changed
   */
  CallPacer(SocketPacer socketPacer, BooleanSupplier isBeforeLogin, Runnable onChange) {
    this.isBeforeLogin = isBeforeLogin;
    this.socketPacer = socketPacer;
    this.onChange = onChange;
  }

  /** Whether bytes wait for the next turn, so that the socket is not to be read. */
  boolean holdsBytes() {
    return !held.isEmpty();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (holdsBytes()) {
      held.add(bytes);
      return;
    }
    if (socketPacer.isSuspended()) {
      hold(context, bytes);
      return;
    }
    for (int slice = nextSlice(bytes); slice < bytes.readableBytes(); slice = nextSlice(bytes)) {
      context.fireChannelRead(bytes.readRetainedSlice(slice));
      if (!socketPacer.mayGoOn()) {
        hold(context, bytes);
        return;
      }
    }
    context.fireChannelRead(bytes);
  }

  private void hold(ChannelHandlerContext context, ByteBuf bytes) {
    held.add(bytes);
    socketPacer.inNextTurn(() -> passOneSlice(context));
    onChange.run();
  }

  /** Steps over the frames of the next slice, and returns its length. */
  private int nextSlice(ByteBuf bytes) {
    int at = bytes.readerIndex();
    int most = isBeforeLogin.getAsBoolean() ? 1 : SLICE_FRAMES;
    for (int frames = 0; frames < most && at < bytes.writerIndex(); ) {
      if (frameBytes == 0) {
        readLength(bytes.getUnsignedByte(at++));
      } else {
        int taken = Math.min(frameBytes, bytes.writerIndex() - at);
        at += taken;
        frameBytes -= taken;
        frames++;
      }
    }
    return at - bytes.readerIndex();
  }

  private void readLength(int next) {
    length = length << Byte.SIZE | next;
    if (++lengthBytes == LENGTH_BYTES) {
      frameBytes = Http2CodecUtil.FRAME_HEADER_LENGTH - LENGTH_BYTES + length;
      length = 0;
      lengthBytes = 0;
    }
  }

  private void passOneSlice(ChannelHandlerContext context) {
    ByteBuf bytes = held.peek();
    if (bytes == null) {
      return;
    }
    ByteBuf slice = bytes.readRetainedSlice(nextSlice(bytes));
    if (!bytes.isReadable()) {
      held.remove().release();
    }
    context.fireChannelRead(slice);
    if (holdsBytes()) {
      socketPacer.inNextTurn(() -> passOneSlice(context));
    } else {
      context.fireChannelReadComplete();
      onChange.run();
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    while (holdsBytes()) {
      held.remove().release();
    }
  }
}
