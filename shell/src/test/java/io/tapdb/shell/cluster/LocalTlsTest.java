// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.proto.tls.KeyedCertificate;
import io.tapdb.proto.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalTlsTest {
  private static final Instant NOW = Instant.parse("2030-01-02T00:00:00Z");

  @TempDir private Path directory;

  private String permissions(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name)));
  }

  @Test
  void theOnlyKeyThatIsKeptIsPrivateAndSignsNoCertificates() throws Exception {
    LocalTls tls = new LocalTls(directory);
    tls.prepare(NOW, true);

    X509Certificate member =
        KeyedCertificate.read(directory.resolve("tls/member.pem"), null).certificate();
    member.verify(Pem.certificates(tls.caFile()).getFirst().getPublicKey());
    assertThat(member.getBasicConstraints()).isNegative();
    assertThat(member.getSubjectAlternativeNames())
        .extracting(name -> name.get(1).toString())
        .containsExactly("localhost", "127.0.0.1");
    assertThat(directory.toFile().list()).containsExactly("tls");
    assertThat(directory.resolve("tls").toFile().list())
        .containsExactlyInAnyOrder("ca.pem", "member.pem");
    assertThat(tls.caFile()).content().doesNotContain("KEY");
    assertThat(permissions("tls")).isEqualTo("rwx------");
    assertThat(permissions("tls/member.pem")).isEqualTo("rw-------");
  }

  @Test
  void filesAreNeverReplacedAndARefusalSaysHowToGetNewOnes() throws IOException {
    LocalTls tls = new LocalTls(directory);
    tls.prepare(NOW, true);
    String trusted = Files.readString(tls.caFile());

    tls.prepare(NOW.plusSeconds(1), true);
    assertThatThrownBy(() -> tls.prepare(NOW.plus(Certificates.VALID), true))
        .hasMessageContainingAll("has expired at 2032-", "delete " + directory.resolve("tls"));
    Files.delete(directory.resolve("tls/member.pem"));
    assertThatThrownBy(() -> tls.prepare(NOW, true))
        .hasMessageContainingAll("member.pem", "for new certificates");
    assertThat(tls.caFile()).hasContent(trusted);
  }

  @Test
  void runningMembersGetNoNewAuthority() {
    assertThatThrownBy(() -> new LocalTls(directory).prepare(NOW, false))
        .hasMessageContaining("stop the set");
    assertThat(directory).isEmptyDirectory();
  }
}
