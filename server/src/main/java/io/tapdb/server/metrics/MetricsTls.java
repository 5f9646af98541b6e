// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * TLS for the port of the metrics.
 *
 * @param engines gives an engine for each connection, with the certificates of that moment
 * @param validPeer the valid certificate that the client of a session has shown, or null
 */
public record MetricsTls(
    Supplier<SSLEngine> engines, Function<SSLSession, X509Certificate> validPeer) {

  /** A server that is bound and not started. */
  HttpServer server(InetSocketAddress address) throws IOException {
    HttpsServer server = HttpsServer.create(address, 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(new SSLContext(new Engines(engines), null, "TLS") {}) {
          @Override
          public void configure(HttpsParameters parameters) {
            parameters.setSSLParameters(engines.get().getSSLParameters());
          }
        });
    return server;
  }

  /** The JDK's server keeps its context for good, and asks it for nothing but engines. */
  private static final class Engines extends SSLContextSpi {
    private final Supplier<SSLEngine> engines;

    Engines(Supplier<SSLEngine> engines) {
      this.engines = engines;
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return engines.get();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return engines.get();
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
      throw new UnsupportedOperationException("this context only makes engines");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      throw new UnsupportedOperationException("this context only makes engines");
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      throw new UnsupportedOperationException("this context only makes engines");
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      throw new UnsupportedOperationException("this context only makes engines");
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      throw new UnsupportedOperationException("this context only makes engines");
    }
  }
}
