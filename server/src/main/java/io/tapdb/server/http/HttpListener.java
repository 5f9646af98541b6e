// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.port.ListeningSockets;
import io.tapdb.server.port.PortListener;
import io.tapdb.server.port.RepeatedWarnings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** A port of HTTP. It shares no thread with the node, and no thread waits for a client. */
public final class HttpListener implements AutoCloseable {
  private static final int LOG_FAILED = 7313001;
  private static final int THREADS = 16;

  /** Browsers send the cookies of all other programs on the same host. */
  private static final int MAX_HEADER_BYTES = 32 << 10;

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("http", true), NioIoHandler.newFactory());
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(OpenConnections.MAX_CONNECTIONS),
          Thread.ofPlatform().name("http-page-", 1).daemon().factory());
  private final OpenConnections open = new OpenConnections();
  private final Site site;
  private final Optional<HttpTls> tls;
  private final RepeatedWarnings warnings;

  /**
   * A port that does not listen yet.
   *
   * @param tls if present, nothing but HTTPS is served
   */
  public HttpListener(Site site, Optional<HttpTls> tls, NodeLog log) {
    this.site = site;
    this.tls = tls;
    this.warnings = new RepeatedWarnings(log);
    threads.allowCoreThreadTimeOut(true);
  }

  /**
   * Starts to serve, and returns the port.
   *
   * @param addresses all with the same port; 0 picks any free one
   * @param flag the one that sets the port, for messages
   */
  public int listen(List<InetSocketAddress> addresses, String flag) throws IOException {
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel connection) {
                    serve(connection);
                  }
                });
    return ListeningSockets.open(bootstrap, addresses, flag).port();
  }

  private void serve(Channel connection) {
    Optional<SSLEngine> engine = tls.map(on -> on.engines().get());
    boolean needsCertificate = engine.filter(SSLEngine::getNeedClientAuth).isPresent();
    if (needsCertificate && !site.probes().isEmpty()) {
      // a kubelet has none, so it is demanded of the other requests instead of the handshake
      engine.orElseThrow().setWantClientAuth(true);
    }
    engine.ifPresent(each -> connection.pipeline().addLast(new SslHandler(each)));
    connection
        .pipeline()
        .addLast(
            new HttpRequestDecoder(new HttpDecoderConfig().setMaxHeaderSize(MAX_HEADER_BYTES)),
            new HttpResponseEncoder(),
            new HttpConnection(
                connection,
                open,
                request -> answer(request, engine.map(SSLEngine::getSession), needsCertificate),
                failure -> warn(PortListener.address(connection.remoteAddress()), failure)));
  }

  private CompletableFuture<Response> answer(
      Request request, Optional<SSLSession> session, boolean needsCertificate) {
    Probe probe = site.probes().get(request.path());
    if (probe != null) {
      String state = request.path().substring(1);
      return probe
          .failure(request)
          .map(why -> atOnce(HttpResponseStatus.SERVICE_UNAVAILABLE, "not " + state + "\n" + why))
          .orElseGet(() -> atOnce(HttpResponseStatus.OK, state));
    }
    if (needsCertificate && !hasCertificate(session.orElseThrow())) {
      return atOnce(HttpResponseStatus.FORBIDDEN, "this node requires a client certificate");
    }
    try {
      return CompletableFuture.supplyAsync(() -> page(request, session), threads);
    } catch (RejectedExecutionException full) {
      return atOnce(HttpResponseStatus.SERVICE_UNAVAILABLE, "too many requests are waiting");
    }
  }

  private static CompletableFuture<Response> atOnce(HttpResponseStatus status, String line) {
    return CompletableFuture.completedFuture(Response.text(status, line));
  }

  private static boolean hasCertificate(SSLSession session) {
    try {
      return session.getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException none) {
      return false;
    }
  }

  private Response page(Request request, Optional<SSLSession> session) {
    session.ifPresent(
        each -> request.client().certificate(tls.orElseThrow().validPeer().apply(each)));
    AtomicLong delayMillis = new AtomicLong();
    request.client().refusalDelays(delayMillis::set);
    return site.pages().apply(request).delayedBy(delayMillis.get());
  }

  private void warn(String remote, Throwable failure) {
    // Netty's own text may show the request, with its password
    String reason =
        failure.getCause() instanceof NotSslRecordException
            ? "this port serves only HTTPS"
            : RepeatedWarnings.reason(failure);
    warnings.warn(LOG_FAILED, "A request by HTTP failed", remote, reason);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
