// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import io.netty.handler.ssl.SslHandler;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.auth.scram.MemberLogin;
import io.tapdb.replica.identity.AddressRange;
import io.tapdb.replica.identity.Mechanism;
import io.tapdb.replica.parameter.Parameter;
import io.tapdb.replica.peer.OtherSets;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.TransportSecurity;
import io.tapdb.server.config.ClusterAuthMode;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.server.config.TlsMode;
import io.tapdb.server.http.HttpTls;
import io.tapdb.server.oidc.OidcProviders;
import io.tapdb.server.peer.LinkNetwork;
import io.tapdb.server.peer.MemberSecurity;
import io.tapdb.server.peer.RemoteTls;
import io.tapdb.server.port.Encryption;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * How a node proves itself and checks others: its TLS, the keys and certificates of members, and
 * its identity providers. Thread-safe.
 */
public final class NodeSecurity implements TransportSecurity, MemberSecurity, AutoCloseable {
  private static final int LOG_KEYS = 7312215;
  private static final int OWN_KEY_BYTES = 48;

  private final SecurityOptions options;
  private final SecurityParameters parameters;
  private final Map<String, String> otherParameters;
  private final List<AddressRange> memberAddresses = new ArrayList<>();
  private final NodeLog log;
  private final SecureRandom random = new SecureRandom();
  private final MemberLogin login = new MemberLogin(this::memberKeys, random);
  private final Optional<NodeTls> tls;
  private final OidcProviders providers;
  private volatile List<String> keys;

  /**
   * Reads the files that the options name.
   *
   * @param given the parameters of the node at startup
   * @throws IOException with a line that says what to do
   */
  public NodeSecurity(SecurityOptions options, Map<String, String> given, NodeLog log)
      throws IOException {
    this.options = options;
    this.log = log;
    parameters = new SecurityParameters(options);
    otherParameters = parameters.takeFrom(given);
    providers = new OidcProviders(given, log);
    providers.parameters().forEach(own -> otherParameters.remove(own.name()));
    if (!providers.isEmpty()) {
      otherParameters.putIfAbsent(
          "authenticationMechanisms", EnumSet.allOf(Mechanism.class).toString());
    }
    options.memberAddresses().forEach(range -> memberAddresses.add(AddressRange.parse(range)));
    keys = options.has(SecuritySetting.KEY_FILE) ? readKeys() : keysWithoutFile();
    tls =
        options.tlsMode() == TlsMode.DISABLED
            ? Optional.empty()
            : Optional.of(new NodeTls(options, parameters, log));
  }

  private List<String> readKeys() throws IOException {
    return KeyFile.read(options.file(SecuritySetting.KEY_FILE));
  }

  /** A set of one needs a key too: it finds itself in its configuration by connecting to it. */
  private List<String> keysWithoutFile() {
    if (!options.authorization()) {
      return List.of();
    }
    byte[] secret = new byte[OWN_KEY_BYTES];
    random.nextBytes(secret);
    return List.of(Base64.getEncoder().encodeToString(secret));
  }

  /** The parameters that it defines, for {@code getParameter} and {@code setParameter}. */
  public List<Parameter<?>> parameters() {
    List<Parameter<?>> all = new ArrayList<>(parameters.all());
    all.addAll(providers.parameters());
    return all;
  }

  /** Begins to fetch the keys of the identity providers, and does not wait for them. */
  public void fetchKeys() {
    providers.start();
  }

  /** The parameters given at startup, without those. */
  public Map<String, String> otherParameters() {
    return otherParameters;
  }

  /** Sets what is called when connections to members have to be opened in another way. */
  public void onNewWayToConnect(Runnable reconnect) {
    parameters.tlsMode.onSet(
        mode -> {
          if (mode == TlsMode.PREFER) {
            reconnect.run();
          }
        });
    parameters.clusterAuthMode.onSet(
        mode -> {
          if (mode == ClusterAuthMode.SEND_X509) {
            reconnect.run();
          }
        });
  }

  /** Sets what is called when a credential of links has changed. */
  public void onNewLinkCredential(Runnable reconnect) {
    parameters.links.onChange(reconnect);
  }

  /**
   * How a link connects to another set: with the files of its credential, or else with those of
   * this node.
   *
   * @throws TapdbException if there is no such credential
   */
  public LinkNetwork.Way wayOf(OtherSets.Route route) {
    LinkNetwork.Way stored = parameters.links.find(route.credential());
    RemoteTls encryption;
    if (!route.tls().orElse(true)) {
      encryption = RemoteTls.NONE;
    } else if (stored.tls() != null) {
      encryption = stored.tls();
    } else {
      encryption = route.tls().isEmpty() ? this::tlsTo : alwaysTls();
    }
    return new LinkNetwork.Way(stored.login(), encryption);
  }

  private RemoteTls alwaysTls() {
    if (tls.isPresent()) {
      return host -> Optional.of(tls.get().connecting(host));
    }
    try {
      return RemoteTls.Files.SYSTEM.read();
    } catch (IOException unusable) {
      throw new TapdbException(ErrorCode.AUTHENTICATION_FAILED, unusable.getMessage());
    }
  }

  public AccessSettings access() {
    return new AccessSettings(
        options.authorization(),
        options.isOn(SecuritySetting.TRANSITION_TO_AUTH),
        this::memberKeys,
        this::isMemberCertificate,
        this::isMemberAddress,
        Optional.of(random),
        providers.isEmpty() ? Optional.empty() : Optional.of(providers));
  }

  private List<String> memberKeys() {
    return parameters.clusterAuthMode.get().takesKeys() ? keys : List.of();
  }

  private boolean isMemberCertificate(X509Certificate certificate) {
    return parameters.clusterAuthMode.get().takesCertificates()
        && (tls.orElseThrow().files().members().matches(certificate)
            || parameters.isOtherMember(certificate));
  }

  private boolean isMemberAddress(InetAddress address) {
    return memberAddresses.isEmpty()
        || (address != null
            && (address.isLoopbackAddress()
                || memberAddresses.stream().anyMatch(range -> range.contains(address))));
  }

  /** TLS for the port of the node. */
  public Encryption encryption() {
    return tls.isPresent() ? tls.get() : Encryption.NONE;
  }

  /** TLS for the ports of HTTP; empty if the node has none. */
  public Optional<HttpTls> forHttp() {
    return tls.map(
        on ->
            new HttpTls(
                () -> on.files().accepting(), session -> on.files().validPeer(session, false)));
  }

  @Override
  public Optional<SslHandler> tlsTo(HostPort member) {
    return tls.flatMap(on -> on.handlerFor(member));
  }

  @Override
  public Optional<Proof> proof(SSLSession session) {
    if (!options.authorization()) {
      return Optional.empty();
    }
    if (session != null && parameters.clusterAuthMode.get().sendsCertificate()) {
      X509Certificate shown = tls.orElseThrow().files().validPeer(session, true);
      return Optional.of(MemberProofs.byCertificate(shown, this::isMemberCertificate));
    }
    return Optional.of(MemberProofs.byKey(login.begin(), options.hasMemberLogin()));
  }

  @Override
  public boolean isLoginRequired() {
    return options.isEnforced();
  }

  @Override
  public boolean allowsOtherMembers() {
    return !options.authorization() || options.hasMemberLogin();
  }

  @Override
  public synchronized void rotate() throws IOException {
    boolean hasKeyFile = options.has(SecuritySetting.KEY_FILE);
    List<String> read = hasKeyFile ? readKeys() : keys;
    if (tls.isPresent()) {
      tls.get().watch().rotate();
    }
    keys = read;
    providers.refresh();
    if (hasKeyFile) {
      log.info(
          NodeLog.Component.ACCESS,
          LOG_KEYS,
          "Key file read again",
          new DocWriter().put("keys", read.size()));
    }
  }

  @Override
  public Optional<Expiry> expiring() {
    return tls.flatMap(on -> on.watch().expiring());
  }

  @Override
  public void status(DocWriter into) {
    into.put("tlsMode", parameters.tlsMode.get().toString());
    tls.ifPresent(on -> on.status(into));
  }

  @Override
  public void versions(DocWriter into) {
    for (String version : List.of("1.0", "1.1", "1.2", "1.3", "unknown")) {
      into.put(version, tls.isPresent() ? tls.get().connections(version) : 0);
    }
  }

  @Override
  public void close() {
    providers.close();
    tls.ifPresent(NodeTls::close);
  }
}
