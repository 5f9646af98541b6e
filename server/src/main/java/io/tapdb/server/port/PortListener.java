// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Promise;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The single port of a node: accepts connections, detects their protocol by the first bytes, and
 * passes them to the front end for that protocol, on shared event loops.
 */
public final class PortListener implements AutoCloseable {
  private static final int BACKLOG = 1024;

  private static final int LOG_REJECTED = 22942;
  private static final int LOG_ACCEPTED = 22943;
  private static final int LOG_ENDED = 22944;
  private static final int LOG_NOT_ACCEPTED = 7310057;
  private static final AttributeKey<Connection> CLIENT =
      AttributeKey.valueOf(PortListener.class, "client");

  private final Settings settings;
  private final EventLoopGroup acceptor;
  private final EventLoopGroup loops;
  private final Map<EventLoop, BusySockets> busy = new ConcurrentHashMap<>();
  private final AtomicInteger open = new AtomicInteger();
  private final Set<Channel> connections = ConcurrentHashMap.newKeySet();
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicLong rejected = new AtomicLong();
  private final Admission admission;
  private final LogThrottle refusals = new LogThrottle(System::nanoTime);
  private final LogThrottle failures = new LogThrottle(System::nanoTime);
  private volatile NodeLog log = event -> {};
  private Security security = Security.NONE;
  private ConnectionAccount account = ConnectionAccount.unlimited();
  private ListeningSockets listening;

  /**
   * Limits of a port.
   *
   * @param threads number of event loops
   * @param connections maximum number of connections; further ones are closed at once
   * @param reserve additional connections for other members of the set
   * @param firstBytesMillis time for a connection to send its first bytes
   */
  public record Settings(int threads, int connections, int reserve, long firstBytesMillis) {
    /** Default limits for a port that is open to clients. */
    public static Settings of(int threads, int connections, int reserve) {
      return new Settings(threads, connections, reserve, 10_000);
    }
  }

  /**
   * How a port is protected.
   *
   * @param requiresLogin whether callers are limited until they have logged in
   */
  public record Security(Encryption encryption, boolean requiresLogin, Members members) {
    static final Security NONE =
        new Security(
            Encryption.NONE,
            false,
            (connection, toGrpc) -> {
              var unused = connection.close();
            });
  }

  /** Takes connections that begin with the login of a member. */
  public interface Members {
    /**
     * Like {@link Other#accept}.
     *
     * @param toGrpc adds the handler for the HTTP/2 that follows the login
     */
    void logIn(Channel connection, Runnable toGrpc);
  }

  /** Creates the event loops; does not listen yet. */
  public PortListener(Settings settings) {
    this.settings = settings;
    admission = new Admission(settings.connections(), settings.reserve());
    acceptor =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("acceptor", true), NioIoHandler.newFactory());
    loops = new NetworkLoops(settings.threads());
  }

  private BusySockets busyOn(EventLoop loop) {
    return busy.computeIfAbsent(loop, each -> new BusySockets(each, System::nanoTime));
  }

  /** The loops that serve connections. */
  public EventLoopGroup loops() {
    return loops;
  }

  /** The loop that accepts connections. */
  public EventLoopGroup acceptor() {
    return acceptor;
  }

  /** Sets the listener for opened and closed connections. */
  public void setConnectionListener(NodeLog to) {
    log = to;
  }

  /** Sets where the memory of connections is charged; to be called before it listens. */
  public void chargeTo(ConnectionAccount connectionAccount) {
    account = connectionAccount;
  }

  /** Sets how the port is protected; to be called before it listens. */
  public void protect(Security by) {
    security = by;
    admission.requireLogin(by.requiresLogin());
  }

  /**
   * Starts to listen.
   *
   * @param addresses all with the same port; 0 picks any free one
   * @param grpc takes connections that speak HTTP/2
   * @param other takes all others
   * @return the port
   * @throws IOException if an address cannot be bound
   */
  public int listen(List<InetSocketAddress> addresses, HandoverChannel grpc, Other other)
      throws IOException {
    listening =
        ListeningSockets.open(bootstrap(grpc::accept, other, any -> true), addresses, "--port");
    return listening.port();
  }

  /**
   * Connects a new socket of this JVM that does not speak HTTP/2. For that moment it listens on a
   * local port, where it closes every other connection unread.
   */
  public void connect(Socket client, Other other) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    client.bind(new InetSocketAddress(loopback, 0));
    Promise<Void> arrived = acceptor.next().newPromise();
    ServerBootstrap bootstrap =
        bootstrap(
            PortListener::closeAtOnce,
            other,
            each ->
                client.getLocalSocketAddress().equals(each.remoteAddress())
                    && arrived.trySuccess(null));
    ListeningSockets once =
        ListeningSockets.open(bootstrap, List.of(new InetSocketAddress(loopback, 0)), "--port");
    try {
      client.connect(new InetSocketAddress(loopback, once.port()), client.getSoTimeout());
      if (!arrived.awaitUninterruptibly(settings.firstBytesMillis())) {
        throw new IOException("the connection was not accepted in time");
      }
    } finally {
      once.close();
    }
  }

  private ServerBootstrap bootstrap(
      Consumer<Channel> grpc, Other other, Predicate<Channel> isWanted) throws IOException {
    ProtocolRouter router =
        new ProtocolRouter(grpc, toClient(other), security, log, settings.firstBytesMillis());
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(acceptor, loops)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .handler(new AcceptFailures(this::notAccepted))
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel connection) {
                    if (isWanted.test(connection) && count(connection)) {
                      Caller.attach(connection, admission, account, busyOn(connection.eventLoop()));
                      router.route(connection);
                    } else {
                      var unused = connection.close();
                    }
                  }
                });
    KeepAlive.of(bootstrap);
    return bootstrap;
  }

  /** Takes connections that do not speak HTTP/2. */
  public interface Other {
    /**
     * Called on the connection's event loop. It has to close the connection or add a handler, which
     * will read from the first byte on.
     *
     * @param firstBytes the first four bytes received
     */
    void accept(Channel connection, int firstBytes);
  }

  /** Counts a new connection; false if there are too many. */
  private boolean count(Channel connection) {
    if (!admission.admit(connection)) {
      refused(connection);
      return false;
    }
    open.incrementAndGet();
    accepted.incrementAndGet();
    connections.add(connection);
    tell(LOG_ACCEPTED, "Connection accepted", connection);
    connection
        .closeFuture()
        .addListener(
            closed -> {
              admission.release(connection);
              open.decrementAndGet();
              connections.remove(connection);
              tell(LOG_ENDED, "Connection ended", connection);
            });
    if (admission.isUnknown(connection)) {
      var unused =
          connection
              .eventLoop()
              .schedule(
                  () -> giveUp(connection), settings.firstBytesMillis(), TimeUnit.MILLISECONDS);
    }
    return true;
  }

  private void giveUp(Channel connection) {
    if (admission.isUnknown(connection)) {
      // bypasses gRPC, whose own close would take a while
      connection.unsafe().close(connection.unsafe().voidPromise());
    }
  }

  private Other toClient(Other other) {
    return (connection, firstBytes) -> {
      if (admission.isClient(connection)) {
        other.accept(connection, firstBytes);
      } else {
        refused(connection);
        var unused = connection.close();
      }
    };
  }

  /**
   * Whether a call may be served; if not, its connection is closed shortly after.
   *
   * @param member whether only members of the set make such calls
   */
  public boolean isCallAllowed(Caller caller, boolean member) {
    if (member && caller.user() == null) {
      caller.claimsMember();
    } else if (!caller.claimsClient()) {
      refused(caller.channel());
      caller.closeSoon();
      return false;
    }
    return true;
  }

  private void refused(Channel connection) {
    rejected.incrementAndGet();
    long count = refusals.countEvent();
    if (count > 0) {
      log.warn(
          NodeLog.Component.NETWORK,
          LOG_REJECTED,
          "Connection refused because there are too many",
          new DocWriter()
              .put("remote", String.valueOf(connection.remoteAddress()))
              .put("connectionCount", open.get())
              .put("maxConnections", settings.connections())
              .put("refusedSinceLastLine", count));
    }
  }

  /** Most likely the process is at its limit of open files; waiting clients are accepted later. */
  private void notAccepted(Throwable cause) {
    long count = failures.countEvent();
    if (count > 0) {
      log.warn(
          NodeLog.Component.NETWORK,
          LOG_NOT_ACCEPTED,
          "Connections cannot be accepted at the moment; the node goes on and tries again",
          new DocWriter()
              .put("error", String.valueOf(cause.getMessage()))
              .put("connectionCount", open.get()));
    }
  }

  private void tell(int id, String message, Channel connection) {
    log.debug(
        NodeLog.Component.NETWORK,
        id,
        message,
        () ->
            new DocWriter()
                .put("remote", String.valueOf(connection.remoteAddress()))
                .put("connectionCount", open.get()));
  }

  /** Sets the client of a connection, for {@link #clients}. */
  public static void name(Channel connection, Connection client) {
    connection.attr(CLIENT).set(client);
  }

  /** The connected clients; of a connection that multiplexes several only the address is known. */
  public List<Connection> clients() {
    List<Connection> clients = new ArrayList<>();
    for (Channel each : connections) {
      Connection named = each.attr(CLIENT).get();
      Caller caller = Caller.of(each);
      if (caller != null) {
        clients.add(named == null ? caller.newConnection(Connection.UNNUMBERED) : named);
      }
    }
    return clients;
  }

  /** An address in the form that commands show. */
  public static String address(SocketAddress peer) {
    return peer instanceof InetSocketAddress inet && inet.getAddress() != null
        ? inet.getAddress().getHostAddress() + ":" + inet.getPort()
        : String.valueOf(peer);
  }

  /** Number of open connections. */
  public int openConnections() {
    return open.get();
  }

  /** Number of connections accepted so far. */
  public long acceptedConnections() {
    return accepted.get();
  }

  /** Number of connections closed at once because there were too many. */
  public long rejectedConnections() {
    return rejected.get();
  }

  /** Maximum number of connections. */
  public int maxConnections() {
    return settings.connections();
  }

  /** Stops listening; open connections continue. */
  public void stopListening() {
    if (listening != null) {
      listening.close();
    }
  }

  /** Stops listening and breaks all connections, as the end of the process would. */
  public void disconnect() {
    stopListening();
    // connections that were just accepted are counted by their loops
    awaitLoops();
    connections.forEach(PortListener::closeAtOnce);
    awaitLoops();
  }

  private void awaitLoops() {
    loops.forEach(loop -> loop.submit(() -> {}).awaitUninterruptibly(2, TimeUnit.SECONDS));
  }

  @Override
  public void close() {
    stopListening();
    // on shutdown, a loop occasionally misses a connection that was registered twice
    connections.forEach(PortListener::closeAtOnce);
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    acceptor.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }

  static void closeAtOnce(Channel connection) {
    try {
      connection
          .eventLoop()
          .execute(() -> connection.unsafe().close(connection.unsafe().voidPromise()));
    } catch (RejectedExecutionException ended) {
      // the loop has closed it
    }
  }
}
