// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: a password in a configuration file stays the text that the operator wrote. */
class YamlSettingsTest {
  @Test
  void passwordThatLooksLikeANumberKeepsItsDigits() throws IOException {
    for (String password : List.of("1.10", "1e3", "-0", "007", "true")) {
      String text = "net:\n  tls:\n    certificateKeyFilePassword: " + password + "\n";
      assertThat(YamlSettings.read(Path.of("tapdb.conf"), text).values())
          .containsEntry("net.tls.certificateKeyFilePassword", password);
    }
  }
}
