// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spellings of the subject of a certificate. */
class SubjectsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CN=app, OU=clients, O=Shop | CN=app,OU=clients,O=Shop",
        "EMAILADDRESS=a@example.com,CN=app | emailAddress=a@example.com,CN=app",
        "1.2.840.113549.1.9.1=#1603614062,CN=app | emailAddress=a@b,CN=app",
        "CN=caf\\C3\\A9,GN=A | CN=caf\u00e9,GN=A",
        "1.2.840.113549.1.9.2=#0c0161,2.5.4.72=#0c0162 | unstructuredName=a,role=b",
        "2.5.4.20=#130131,1.3.6.1.4.1.311.60.2.1.3=#13024445 | telephoneNumber=1,jurisdictionC=DE",
        "JURISDICTIONST=a, jurisdictionL=b | jurisdictionST=a,jurisdictionL=b",
        "OU=b+CN=a,DC=example | CN=a+OU=b,DC=example"
      })
  void areTheSameInAnySpelling(String given, String normal) {
    assertThat(Subjects.of(given)).isEqualTo(normal).isEqualTo(Subjects.of(normal));
  }

  @Test
  void orderAndCaseOfValuesMatter() {
    assertThat(Subjects.of("CN=a,O=b")).isNotIn(Subjects.of("O=b,CN=a"), Subjects.of("CN=A,O=b"));
    assertThat(Subjects.of("not a name")).isNull();
  }
}
