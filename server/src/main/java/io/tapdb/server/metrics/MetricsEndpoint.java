// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.server.port.PortListener;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Serves {@code GET /metrics} in Prometheus' text format. */
public final class MetricsEndpoint implements AutoCloseable {
  private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final int OK = 200;
  private static final int NOT_ALLOWED = 405;
  private static final int NO_BODY = -1;

  /** This many requests may stall before others have to wait for their timeout. */
  private static final int THREADS = 16;

  static {
    // seconds to receive a request and to send its response; by default there is no limit
    for (String limit : List.of("maxReqTime", "maxRspTime")) {
      String property = "sun.net.httpserver." + limit;
      if (System.getProperty(property) == null) {
        System.setProperty(property, "5");
      }
    }
  }

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final NodeMetrics figures;
  private final List<HttpServer> servers = new ArrayList<>();
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("metrics-", 1).daemon().factory());

  private final Optional<MetricsTls> tls;
  private final Guard guard;

  /** Decides who may scrape. */
  @FunctionalInterface
  public interface Guard {
    /**
     * The HTTP status for a request: 200, 401 or 403.
     *
     * @param connection its addresses and certificate
     * @param authorization its header of that name, or null
     */
    int status(Connection connection, String authorization);
  }

  private MetricsEndpoint(Dispatcher dispatcher, Optional<MetricsTls> tls, Guard guard) {
    this.tls = tls;
    this.guard = guard;
    this.figures = new NodeMetrics(new StatusSource(dispatcher));
    figures.bindTo(registry);
    bindProcess(registry);
    threads.allowCoreThreadTimeOut(true);
  }

  private void listen(InetSocketAddress address) throws IOException {
    HttpServer server;
    try {
      server = tls.isPresent() ? tls.get().server(address) : HttpServer.create(address, 0);
    } catch (BindException taken) {
      throw new IOException(
          "cannot listen on "
              + address.getHostString()
              + ":"
              + address.getPort()
              + " for metrics: "
              + taken.getMessage()
              + "; give another --metricsPort",
          taken);
    }
    server.setExecutor(threads);
    server.createContext("/metrics", this::answer);
    server.start();
    servers.add(server);
  }

  private static void bindProcess(MeterRegistry registry) {
    new ClassLoaderMetrics().bindTo(registry);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
  }

  /**
   * Starts to serve.
   *
   * @param dispatcher of the node
   * @param addresses to listen on, all with the same port; 0 picks any free one
   * @param tls if present, nothing but HTTPS is served
   * @throws IOException if the port is in use
   */
  public static MetricsEndpoint start(
      Dispatcher dispatcher,
      List<InetSocketAddress> addresses,
      Optional<MetricsTls> tls,
      Guard guard)
      throws IOException {
    MetricsEndpoint endpoint = new MetricsEndpoint(dispatcher, tls, guard);
    for (InetSocketAddress each : addresses) {
      int port = endpoint.servers.isEmpty() ? each.getPort() : endpoint.port();
      endpoint.listen(new InetSocketAddress(each.getAddress(), port));
    }
    return endpoint;
  }

  public int port() {
    return servers.getFirst().getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (!exchange.getRequestMethod().equals("GET")) {
        exchange.sendResponseHeaders(NOT_ALLOWED, NO_BODY);
        return;
      }
      int status =
          guard.status(
              connection(exchange), exchange.getRequestHeaders().getFirst("Authorization"));
      if (status != OK) {
        exchange
            .getResponseHeaders()
            .set("WWW-Authenticate", "Basic realm=\"TapDB\", charset=\"UTF-8\"");
        exchange.sendResponseHeaders(status, NO_BODY);
        return;
      }
      byte[] body = scrape();
      exchange.getResponseHeaders().set("Content-Type", TEXT);
      exchange.sendResponseHeaders(OK, body.length);
      try (OutputStream out = exchange.getResponseBody()) {
        out.write(body);
      }
    }
  }

  private Connection connection(HttpExchange exchange) {
    Connection connection =
        new Connection(Connection.UNNUMBERED, PortListener.address(exchange.getRemoteAddress()));
    connection.local(PortListener.address(exchange.getLocalAddress()));
    if (exchange instanceof HttpsExchange encrypted) {
      connection.certificate(tls.orElseThrow().validPeer().apply(encrypted.getSSLSession()));
    }
    return connection;
  }

  /** One scrape at a time, because each takes a new snapshot. */
  private synchronized byte[] scrape() {
    figures.refresh();
    return registry.scrape(TEXT).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    servers.forEach(server -> server.stop(0));
    threads.shutdownNow();
    registry.close();
  }
}
