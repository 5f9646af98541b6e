// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.ProtocolRouter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs the login commands with which a member begins a connection, and passes the connection on
 * when HTTP/2 follows. The login counts for every call on it, so calls cost nothing extra. Links
 * and tools log in the same way, as users: their commands name the user's database.
 *
 * <p>Confined to the connection's event loop.
 */
final class IncomingLogin extends ByteToMessageDecoder {
  static final String DATABASE = "$db";
  static final String ONLY_MEMBERS = "only members log in this way";

  /** The commands that are run, and their databases. */
  private static final Map<String, String> COMMANDS =
      Map.of("saslStart", "admin", "saslContinue", "admin", "authenticate", "$external");

  private final Dispatcher dispatcher;
  private final Caller caller;
  private final Connection connection;
  private final Runnable toGrpc;
  private Future<?> timeout;
  private boolean greeted;
  private boolean running;
  private boolean asUser;

  /**
   * The login of one connection.
   *
   * @param toGrpc adds the handler for what follows
   */
  IncomingLogin(Dispatcher dispatcher, Caller caller, long connectionId, Runnable toGrpc) {
    this.dispatcher = dispatcher;
    this.caller = caller;
    this.connection = caller.newConnection(connectionId);
    this.toGrpc = toGrpc;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    timeout =
        context.executor().schedule(() -> close(context), LoginFrames.SECONDS, TimeUnit.SECONDS);
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    timeout.cancel(false);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws IOException {
    if (running) {
      throw new IOException("a command was sent before the reply to the last");
    }
    if (!greeted) {
      greeted = true;
      in.skipBytes(Integer.BYTES);
    } else if (in.readableBytes() >= Integer.BYTES
        && in.getInt(in.readerIndex()) == ProtocolRouter.HTTP2) {
      toGrpc.run();
      context.pipeline().remove(this);
    } else {
      Doc command = LoginFrames.read(in);
      if (command != null) {
        run(context, command);
      }
    }
  }

  private void run(ChannelHandlerContext context, Doc command) throws IOException {
    FieldCursor name = command.fields();
    String database = name.next() ? COMMANDS.get(name.name()) : null;
    if (database == null) {
      throw new IOException("a command that is no login");
    }
    Value named = command.get(DATABASE);
    asUser = named.isString();
    running = true;
    dispatcher.dispatch(
        connection,
        asUser ? named.string() : database,
        command.toByteArray(),
        new ReplySink() {
          @Override
          public void reply(Doc reply) {
            context.executor().execute(() -> answer(context, reply));
          }

          @Override
          public void closeConnection() {
            close(context);
          }
        });
  }

  private void answer(ChannelHandlerContext context, Doc reply) {
    running = false;
    Identity identity = connection.identity();
    if (identity.isMember()) {
      caller.provedMember();
    } else if (asUser && identity.isLoggedIn()) {
      caller.provedUser(connection);
    }
    if (!context.channel().isWritable()) {
      close(context);
      return;
    }
    Doc sent = identity.isLoggedIn() && !identity.isMember() && !asUser ? notMember() : reply;
    var unused = context.writeAndFlush(LoginFrames.of(sent));
  }

  /** The certificate of a member may also be that of a user, whose login is of no use here. */
  private static Doc notMember() {
    return new DocWriter()
        .put("ok", 0.0)
        .put("errmsg", ONLY_MEMBERS)
        .put("code", ErrorCode.AUTHENTICATION_FAILED.code())
        .build();
  }

  private static void close(ChannelHandlerContext context) {
    var unused = context.close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    close(context);
  }
}
