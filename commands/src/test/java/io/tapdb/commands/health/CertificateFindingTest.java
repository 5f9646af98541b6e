// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.health.Finding;
import io.tapdb.replica.port.TransportSecurity.Expiry;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a certificate makes a set unhealthy. */
class CertificateFindingTest {
  @ParameterizedTest
  @CsvSource({"0, certificateExpiresSoon, true", "-1, certificateExpired, false"})
  void onlyOnceItHasExpired(long daysLeft, String problem, boolean isWarning) {
    Instant end = Instant.parse("2030-01-02T03:04:05Z");
    Finding finding = CertificateFinding.of("a:1", new Expiry("CN=node", end, daysLeft));
    assertThat(finding.problem()).isEqualTo(problem);
    assertThat(finding.text()).contains("a:1", "CN=node", "2030-01-02T03:04:05Z");
    assertThat(FitnessFindings.isWarning(finding)).isEqualTo(isWarning);
  }
}
