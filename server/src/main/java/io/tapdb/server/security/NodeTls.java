// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import io.netty.handler.ssl.SslHandler;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.server.config.TlsMode;
import io.tapdb.server.port.Encryption;
import io.tapdb.server.port.RepeatedWarnings;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/** TLS of a node that has it: for its port, its metrics and its connections to members. */
final class NodeTls implements Encryption, AutoCloseable {
  private static final int LOG_VERSION = 7312213;
  private static final int LOG_PEER_EXPIRES = 7312214;
  private static final long LOOK_SECONDS = 2;
  private static final int HANDSHAKE_THREADS = 2;
  private static final String HTTP2 = "h2";

  private final SecurityParameters parameters;
  private final CertificateWatch watch;
  private final List<String> loggedProtocols;
  private final NodeLog log;
  private final RepeatedWarnings warnings;
  private final Map<String, LongAdder> connections =
      Map.of("TLSv1.2", new LongAdder(), "TLSv1.3", new LongAdder());

  /** A handshake takes milliseconds, which would delay every connection of an event loop. */
  private final ExecutorService handshakes =
      Executors.newFixedThreadPool(
          HANDSHAKE_THREADS, Thread.ofPlatform().daemon().name("tls-handshake-", 1).factory());

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("tls-files").factory());

  NodeTls(SecurityOptions options, SecurityParameters parameters, NodeLog log) throws IOException {
    checkCas(options, parameters.useSystemCas.get());
    this.parameters = parameters;
    this.watch =
        new CertificateWatch(
            options,
            parameters.warningDays::get,
            parameters::isOtherMember,
            InstantSource.system(),
            log);
    this.loggedProtocols = options.loggedProtocols();
    this.log = log;
    this.warnings = new RepeatedWarnings(log);
    var unused =
        timer.scheduleWithFixedDelay(watch::look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
  }

  private static void checkCas(SecurityOptions options, boolean ofSystem) throws IOException {
    if (options.has(SecuritySetting.CA_FILE) == ofSystem) {
      throw new IOException(
          "TLS needs either " + SecuritySetting.CA_FILE + " or --setParameter tlsUseSystemCA=true");
    }
    if (ofSystem && options.clusterAuthMode().takesCertificates()) {
      throw new IOException(
          "members that log in with certificates need CAs of their own: give "
              + SecuritySetting.CA_FILE);
    }
  }

  CertificateWatch watch() {
    return watch;
  }

  TlsFiles files() {
    return watch.files();
  }

  @Override
  public Optional<SslHandler> newHandler() {
    SSLEngine engine = files().accepting();
    // gRPC clients insist on it; MongoDB's drivers offer nothing
    engine.setHandshakeApplicationProtocolSelector(
        (any, offered) -> offered.contains(HTTP2) ? HTTP2 : "");
    return Optional.of(new SslHandler(engine, handshakes));
  }

  @Override
  public boolean isRequired() {
    return parameters.tlsMode.get() == TlsMode.REQUIRE;
  }

  @Override
  public X509Certificate established(SSLSession session, String remote) {
    String protocol = session.getProtocol();
    connections.get(protocol).increment();
    if (loggedProtocols.contains(protocol)) {
      log.info(
          NodeLog.Component.NETWORK,
          LOG_VERSION,
          "Accepted a connection with a version of TLS that is to be logged",
          new DocWriter().put("remote", remote).put("tlsVersion", protocol));
    }
    X509Certificate shown = files().validPeer(session, false);
    if (shown != null && watch.expiresSoon(shown)) {
      warnings.warn(
          LOG_PEER_EXPIRES,
          "The certificate of a client or member expires soon",
          remote,
          shown.getSubjectX500Principal().getName() + " expires at " + TlsFiles.end(shown));
    }
    return shown;
  }

  /** The handler for a connection to a member; empty while such connections are plain. */
  Optional<SslHandler> handlerFor(HostPort member) {
    return parameters.tlsMode.get().opensTls() ? Optional.of(connecting(member)) : Optional.empty();
  }

  /** The handler for a connection that this node opens. */
  SslHandler connecting(HostPort host) {
    return new SslHandler(files().connecting(host), handshakes);
  }

  /** Writes its fields of {@code serverStatus.security}. */
  void status(DocWriter into) {
    X509Certificate own = files().certificate();
    into.put("SSLServerSubjectName", own.getSubjectX500Principal().getName())
        .put("SSLServerHasCertificateAuthority", !parameters.useSystemCas.get())
        .putDate("SSLServerCertificateExpirationDate", TlsFiles.end(own).toEpochMilli())
        .put("certificateDaysLeft", watch.daysLeft(files().firstToExpire()));
    watch.daysLeftOfLists().ifPresent(days -> into.put("revocationListDaysLeft", days.longValue()));
  }

  /** Connections that were accepted with a version, such as {@code 1.3}. */
  long connections(String version) {
    LongAdder count = connections.get("TLSv" + version);
    return count == null ? 0 : count.sum();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    handshakes.shutdown();
  }
}
