// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import static io.tapdb.server.config.SecuritySetting.CA_FILE;
import static io.tapdb.server.config.SecuritySetting.CERTIFICATE_FILE;
import static io.tapdb.server.config.SecuritySetting.CLUSTER_CA_FILE;
import static io.tapdb.server.config.SecuritySetting.CLUSTER_FILE;
import static io.tapdb.server.config.SecuritySetting.CRL_FILE;
import static io.tapdb.server.config.SecuritySetting.DISABLED_PROTOCOLS;
import static io.tapdb.server.config.SecuritySetting.INVALID_CERTIFICATES;
import static io.tapdb.server.config.SecuritySetting.INVALID_HOSTNAMES;
import static io.tapdb.server.config.SecuritySetting.TLS_MODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.election.config.HostPort;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.testkit.TestCa;
import io.tapdb.testkit.TestCa.Issued;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: each option decides who gets through a handshake, and files are taken up when they change.
 * Method: the engines of two nodes talk to each other in memory, and time is set by the test.
 */
class TlsFilesTest {
  @TempDir Path directory;
  private TestCa ca;
  private Issued node;
  private Instant now = Instant.now();
  private final List<NodeLog.Event> log = new ArrayList<>();

  @BeforeEach
  void issue() throws IOException {
    ca = TestCa.create(directory, "ca");
    node = ca.request("CN=node,OU=a,O=Shop").hosts("db1", "tap_1").issue("node");
  }

  private SecurityOptions options(Map<SecuritySetting, Object> more) {
    Map<SecuritySetting, String> all = new HashMap<>();
    all.put(TLS_MODE, "requireTLS");
    all.put(CERTIFICATE_FILE, node.file().toString());
    all.put(CA_FILE, ca.file().toString());
    more.forEach((setting, value) -> all.put(setting, value.toString()));
    return new SecurityOptions(all);
  }

  private TlsFiles files(Map<SecuritySetting, Object> more) throws IOException {
    return new TlsFiles(options(more), now);
  }

  /** The session at the server. */
  private static SSLSession connect(TlsFiles from, String host, TlsFiles to) throws SSLException {
    SSLEngine client = from.connecting(new HostPort(host, 1));
    SSLEngine server = to.accepting();
    ByteBuffer up = ByteBuffer.allocate(1 << 16);
    ByteBuffer down = ByteBuffer.allocate(1 << 16);
    for (int round = 0; round < 20; round++) {
      step(client, down, up);
      step(server, up, down);
    }
    return server.getSession();
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
    in.compact();
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
    engine.wrap(ByteBuffer.allocate(0), out);
  }

  @Test
  void aMemberChecksTheHostThatItConnectsTo() throws IOException {
    TlsFiles files = files(Map.of());
    for (String host : List.of("db1", "tap_1")) {
      assertThat(files.validPeer(connect(files, host, files), false)).isEqualTo(node.certificate());
    }
    for (String host : List.of("db2", "tap_2", "127.0.0.1")) {
      assertThatThrownBy(() -> connect(files, host, files)).hasMessageContaining(host);
      assertThat(connect(files(Map.of(INVALID_HOSTNAMES, true)), host, files).isValid()).isTrue();
    }
  }

  @Test
  void revokedCertificatesAreRefusedInBothDirections() throws IOException {
    Issued lost = ca.request("CN=lost").hosts("db1").issue("lost");
    TlsFiles careful = files(Map.of(CRL_FILE, ca.revoke(lost)));
    TlsFiles thief = files(Map.of(CERTIFICATE_FILE, lost.file()));
    assertThatThrownBy(() -> connect(thief, "db1", careful)).hasMessageContaining("it is revoked");
    assertThatThrownBy(() -> connect(careful, "db1", thief)).hasMessageContaining("it is revoked");
    assertThat(connect(careful, "db1", careful).isValid()).isTrue();
  }

  @Test
  void anotherCaIsNamedUntilItIsListedToo() throws IOException {
    TestCa next = TestCa.create(directory, "next");
    TlsFiles renewed = files(Map.of(CLUSTER_FILE, next.issue("renewed", "CN=renewed").file()));
    assertThatThrownBy(() -> connect(renewed, "db1", files(Map.of())))
        .hasMessageContaining("'CN=renewed', issued by 'CN=next,O=Test authorities'")
        .hasMessageContaining("no CA of this node has signed it");
    Path both =
        Files.writeString(
            directory.resolve("both"), Files.readString(ca.file()) + Files.readString(next.file()));
    assertThat(connect(renewed, "db1", files(Map.of(CA_FILE, both))).isValid()).isTrue();
    assertThat(connect(renewed, "db1", files(Map.of(CLUSTER_CA_FILE, next.file()))).isValid())
        .isTrue();

    TlsFiles lenient = files(Map.of(INVALID_CERTIFICATES, true));
    assertThat(lenient.validPeer(connect(renewed, "db1", lenient), false)).as("logs in").isNull();
    assertThat(lenient.validPeer(connect(lenient, "db1", lenient), false)).isNotNull();
  }

  @Test
  void disabledVersionsAreNotSpoken() throws IOException {
    TlsFiles old = files(Map.of(DISABLED_PROTOCOLS, "TLS1_0,TLS1_3"));
    assertThat(connect(old, "db1", files(Map.of(DISABLED_PROTOCOLS, "none"))).getProtocol())
        .isEqualTo("TLSv1.2");
    assertThatThrownBy(() -> connect(old, "db1", files(Map.of(DISABLED_PROTOCOLS, "TLS1_2"))))
        .isInstanceOf(SSLHandshakeException.class);
    assertThatThrownBy(() -> options(Map.of(DISABLED_PROTOCOLS, "TLS1_2,TLS1_3")))
        .hasMessageContaining("leaves neither");
    assertThatThrownBy(() -> options(Map.of(DISABLED_PROTOCOLS, "SSL3")))
        .hasMessageContaining("SSL3");
  }

  @Test
  void certificatesThatClientsWouldRefuseAreRefusedAtOnce() throws IOException {
    ca.request("CN=node").expiresIn(Duration.ofDays(-1)).issue("node");
    assertThatThrownBy(() -> files(Map.of())).hasMessageContaining("valid only from");
    ca.request("CN=node")
        .extension("1.3.6.1.5.5.7.1.24", new byte[] {0x30, 3, 2, 1, 5})
        .issue("node");
    assertThatThrownBy(() -> files(Map.of())).hasMessageContaining("must-staple");
  }

  @Test
  void changedFilesAreTakenUpAndBrokenOnesReportedOnce() throws IOException {
    CertificateWatch watch =
        new CertificateWatch(options(Map.of()), () -> 30, MemberRule.NONE, () -> now, log::add);
    watch.look();
    assertThat(log).isEmpty();
    Files.writeString(node.file(), "half written");
    watch.look();
    now = now.plusSeconds(100);
    watch.look();
    assertThat(log).singleElement().asString().contains("cannot be used");
    assertThat(watch.files().certificate()).isEqualTo(node.certificate());
    Issued renewed = ca.issue("node", "CN=renewed");
    watch.look();
    assertThat(watch.files().certificate()).isEqualTo(renewed.certificate());
  }

  @Test
  void aRenewalDoesNotChangeWhoIsAMemberUnlessThatWasAnnounced() throws IOException {
    SecurityOptions options = options(Map.of(SecuritySetting.CLUSTER_AUTH_MODE, "x509"));
    String ofClients = "CN=app,OU=clients,O=Shop";
    try (NodeSecurity plain = new NodeSecurity(options, Map.of(), event -> {});
        NodeSecurity told =
            new NodeSecurity(
                options, Map.of("tlsX509ClusterAuthDNOverride", ofClients), event -> {})) {
      Issued client = ca.issue("node", ofClients);
      assertThatThrownBy(plain::rotate).hasMessageContaining("would not be taken for a member's");
      assertThat(plain.access().isMemberCertificate())
          .accepts(node.certificate())
          .rejects(client.certificate());
      told.rotate();
      ca.issue("node", "CN=renewed,OU=a,O=Shop");
      plain.rotate();
    }
  }

  @Test
  void aRenewedCertificateNeedsTheAttributesOfMembers() throws IOException {
    SecurityOptions options =
        options(
            Map.of(
                SecuritySetting.CLUSTER_AUTH_MODE, "x509",
                SecuritySetting.MEMBER_ATTRIBUTES, "OU=a"));
    try (NodeSecurity security = new NodeSecurity(options, Map.of(), event -> {})) {
      ca.issue("node", "CN=node,OU=b,O=Shop");
      assertThatThrownBy(security::rotate).hasMessageContaining("would not be taken");
    }
    assertThatThrownBy(() -> new NodeSecurity(options, Map.of(), event -> {}))
        .hasMessageContaining("would not be taken");
  }

  @Test
  void theLogWarnsOnceADayFromThirtyDaysBeforeTheEnd() throws IOException {
    CertificateWatch watch =
        new CertificateWatch(options(Map.of()), () -> 30, MemberRule.NONE, () -> now, log::add);
    Instant end = TlsFiles.end(node.certificate());
    for (int hours = 31 * 24; hours > 28 * 24; hours--) {
      now = end.minus(Duration.ofHours(hours));
      watch.look();
    }
    assertThat(log)
        .extracting(event -> event.attributes().get("daysLeft").int64())
        .containsExactly(29L, 28L);
  }

  @Test
  void healthLearnsOfACertificateFromThirtyDaysBeforeItsEnd() throws IOException {
    CertificateWatch watch =
        new CertificateWatch(options(Map.of()), () -> 30, MemberRule.NONE, () -> now, log::add);
    Instant end = TlsFiles.end(node.certificate());
    now = end.minus(Duration.ofDays(30));
    assertThat(watch.expiring()).isEmpty();
    now = end;
    assertThat(watch.expiring().orElseThrow().daysLeft()).isZero();
    now = end.plusMillis(1);
    assertThat(watch.expiring().orElseThrow().daysLeft()).isNegative();
    assertThat(watch.expiring().orElseThrow().notAfter()).isEqualTo(end);
  }

  @Test
  void membersAreKnownByOrganisationAttributesOrExtension() throws IOException {
    MemberRule same = MemberRule.sameOrganisation(new X500Principal("CN=x,OU=a,OU=b,O=Shop"));
    MemberRule named = MemberRule.withAttributes("OU=b, O=Shop");
    Map.of(
            "CN=y,O=Shop,OU=b,OU=a", List.of(true, true),
            "CN=y,OU=a+OU=b,O=Shop,C=DE", List.of(true, true),
            "CN=y,OU=a,OU=b,O=Shop,DC=org", List.of(false, true),
            "CN=y,OU=a,O=Shop", List.of(false, false),
            "CN=y\\,OU=b,OU=a,O=Shop", List.of(false, false))
        .forEach(
            (subject, expected) -> {
              X509Certificate other = certificate(ca.request(subject));
              assertThat(List.of(same.matches(other), named.matches(other)))
                  .as(subject)
                  .isEqualTo(expected);
            });
    assertThatThrownBy(() -> MemberRule.sameOrganisation(new X500Principal("CN=x")))
        .hasMessageContaining("none of O, OU and DC");
    for (int length : new int[] {1, 125, 126, 127}) {
      byte[] value =
          ("\f" + (char) length + "m".repeat(length)).getBytes(StandardCharsets.US_ASCII);
      X509Certificate marked =
          certificate(ca.request("CN=x").extension(MemberRule.EXTENSION, value));
      assertThat(MemberRule.withExtension("m".repeat(length)).matches(marked)).isTrue();
      assertThat(MemberRule.withExtension("mm").matches(marked)).isFalse();
    }
  }

  private static X509Certificate certificate(TestCa.Request request) {
    try {
      return request.issue("other").certificate();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  void aListThatItsCaHasNotSignedIsRefused() throws IOException {
    Path forged = TestCa.create(directory.resolve("elsewhere"), "ca").revoke();
    assertThatThrownBy(() -> files(Map.of(CRL_FILE, forged)))
        .hasMessageContaining("has not signed");
  }

  private CertificateWatch watchWith(Path lists) throws IOException {
    return new CertificateWatch(
        options(Map.of(CRL_FILE, lists)), () -> -1000, MemberRule.NONE, () -> now, log::add);
  }

  @Test
  void theLogNamesAListOfAnotherCa() throws IOException {
    watchWith(TestCa.create(directory, "other").revoke()).look();
    assertThat(log).singleElement().asString().contains("cannot be verified", "CN=other");
  }

  @Test
  void theLogWarnsOnceADayOfAListThatHasExpired() throws IOException {
    CertificateWatch watch = watchWith(ca.revoke());
    Instant end = RevocationLists.end(watch.files().revoked().all().getFirst());
    now = end.minusSeconds(1);
    watch.look();
    assertThat(log).isEmpty();
    assertThat(watch.daysLeftOfLists()).contains(0L);
    for (int hours = 1; hours < 48; hours++) {
      now = end.plus(Duration.ofHours(hours));
      watch.look();
    }
    assertThat(log).hasSize(2).allMatch(event -> event.message().contains("list has expired"));
    assertThat(watch.daysLeftOfLists()).contains(-2L);
  }

  @Test
  void theAttributesOfMembersMayHaveTheNamesOfOpenSsl() {
    // the certificate has another ASN.1 type of string than Java would choose
    X509Certificate member = certificate(ca.request("CN=x,2.5.4.72=#0c026462"));
    assertThat(MemberRule.withAttributes("role=db").matches(member)).isTrue();
    assertThat(MemberRule.withAttributes("role=app").matches(member)).isFalse();
  }
}
