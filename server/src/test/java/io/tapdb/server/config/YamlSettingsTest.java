// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: values are read as YAML means them, and names and passwords stay as they are written. */
class YamlSettingsTest {
  @Test
  void passwordThatLooksLikeANumberKeepsItsDigits() throws IOException {
    for (String password : List.of("1.10", "1e3", "-0", "007", "true", "TRUE", "0x10")) {
      String text = "net:\n  tls:\n    certificateKeyFilePassword: " + password + "\n";
      assertThat(YamlSettings.read(Path.of("tapdb.conf"), text).values())
          .containsEntry("net.tls.certificateKeyFilePassword", password);
    }
  }

  private static Map<String, String> read(String text) throws IOException {
    return YamlSettings.read(Path.of("tapdb.conf"), text).values();
  }

  @ParameterizedTest
  @CsvSource({
    "net, bindIpAll, TRUE, true",
    "net.tls, allowInvalidHostnames, False, false",
    "processManagement, fork, True, true",
    "setParameter, notablescan, FALSE, false",
    "net, port, 0x6989, 27017",
    "net, port, 0o17, 15",
    "net, port, +27017, 27017",
    "replication, oplogSizeMB, 1e3, 1000",
    "operationProfiling, slowOpSampleRate, .5, 0.5",
    "operationProfiling, slowOpSampleRate, 1., 1",
    "operationProfiling, slowOpSampleRate, 0.0001, 0.0001",
    "replication, replSetName, TRUE, TRUE",
    "replication, replSetName, 007, 007",
    "storage, dbPath, 0x10, 0x10",
    "storage, dbPath, ~, ~",
  })
  void aSpellingCountsWhereTheKeyTakesItsKind(
      String section, String name, String written, String meant) throws IOException {
    assertThat(read(section + ":\n  " + name + ": " + written + "\n"))
        .containsOnly(Map.entry(section + "." + name, meant));
  }

  @Test
  void spellingsCountInDocumentsUnlessTheyAreQuoted() throws IOException {
    String sections =
        """
        security: %s
        auditLog:
          filter: {a: %s, b: 'TRUE'}
        setParameter:
          mirrorReads: {samplingRate: %s}
          oidcIdentityProviders:
            - {issuer: x, useAuthorizationClaim: %s}
        """;

    assertThat(read(sections.formatted("~", "TRUE", ".5", "False")))
        .isEqualTo(read(sections.formatted("", "true", "0.5", "false")))
        .hasEntrySatisfying("auditLog.filter", json -> assertThat(json).contains("\"TRUE\""));
  }
}
