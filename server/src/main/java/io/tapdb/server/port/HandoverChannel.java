// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractServerChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A server channel that does not listen but gets connections that were accepted elsewhere.
 *
 * <p>gRPC's server is bound to such a channel. A connection whose first bytes are those of HTTP/2
 * is deregistered from its event loop and passed to this channel as if it had just been accepted
 * here; gRPC registers it again and reads it from the first byte. Nothing is copied or piped, so
 * the connection costs no more than one on a port of its own.
 */
public final class HandoverChannel extends AbstractServerChannel {
  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final Consumer<Channel> taken;
  private volatile boolean open = true;
  private volatile SocketAddress bound;

  /** Passes connections to the server that is bound to this channel. */
  public HandoverChannel() {
    this(connection -> {});
  }

  /**
   * Passes connections to the server that is bound to this channel, and reports each.
   *
   * @param taken called with each connection when its handlers are in place, before it is read
   */
  public HandoverChannel(Consumer<Channel> taken) {
    this.taken = taken;
  }

  /**
   * Takes over a connection; see {@link PortListener.Other}. A handler for TLS stays in place, so
   * gRPC sees a plain connection.
   */
  void accept(Channel connection) {
    connection.config().setAutoRead(false);
    Replay replay = new Replay(taken);
    connection.pipeline().addLast(replay);
    connection
        .deregister()
        .addListener(
            deregistered -> {
              if (deregistered.isSuccess() && open) {
                eventLoop().execute(() -> pass(connection, replay));
              } else {
                drop(connection, replay);
              }
            });
  }

  private void pass(Channel connection, Replay replay) {
    if (open) {
      pipeline().fireChannelRead(connection);
      pipeline().fireChannelReadComplete();
    } else {
      connection.eventLoop().execute(() -> drop(connection, replay));
    }
  }

  private static void drop(Channel connection, Replay replay) {
    replay.discard();
    connection.unsafe().close(connection.unsafe().voidPromise());
  }

  /**
   * Holds what arrives until gRPC's handlers are in place, and then passes it to them. Confined to
   * the connection's event loop.
   */
  private static final class Replay extends ChannelInboundHandlerAdapter {
    private final List<ByteBuf> received = new ArrayList<>();
    private final Consumer<Channel> taken;

    Replay(Consumer<Channel> taken) {
      this.taken = taken;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
      received.add((ByteBuf) part);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      // follows the replay
    }

    @Override
    public void channelRegistered(ChannelHandlerContext context) {
      context.fireChannelRegistered();
      // gRPC adds its handlers while this event is handled, so the bytes have to follow it
      context.channel().eventLoop().execute(() -> replay(context));
    }

    private void replay(ChannelHandlerContext context) {
      // the registration is reported more than once
      if (context.isRemoved() || !context.channel().isActive()) {
        discard();
        return;
      }
      taken.accept(context.channel());
      List<ByteBuf> parts = List.copyOf(received);
      received.clear();
      parts.forEach(context::fireChannelRead);
      context.fireChannelReadComplete();
      context.pipeline().remove(this);
      context.channel().config().setAutoRead(true);
    }

    void discard() {
      received.forEach(ByteBuf::release);
      received.clear();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      discard();
      context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      var unused = context.close();
    }
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return true;
  }

  @Override
  protected SocketAddress localAddress0() {
    return bound;
  }

  @Override
  protected void doBind(SocketAddress address) {
    bound = address;
  }

  @Override
  protected void doClose() {
    open = false;
  }

  @Override
  protected void doBeginRead() {
    // nothing to read: connections are pushed by accept
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isActive() {
    return open && bound != null;
  }
}
