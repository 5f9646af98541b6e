// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapUri;
import io.tapdb.tools.backup.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Goal: each reader of URIs refuses a password that is not percent-encoded, and repeats nothing of
 * it. The part that looks like a host is a loopback address, so a fault here asks no name server.
 */
class UnescapedPasswordTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"zq@127.0.0.9:1/zq", "zq@127.0.0.9:1/?zq=zq", "zq@127.0.0.9", "zq/zq", "1/zq"})
  void itIsRefusedBeforeAnythingConnects(String password, @TempDir Path dir) {
    String options = "/?serverSelectionTimeoutMS=1";
    String uri = "mongodb://127.0.0.8:" + password + "@127.0.0.1:1" + options;
    String sound = "mongodb://127.0.0.1:1" + options;
    for (Object[] line :
        new Object[][] {
          {"migrate", "check", "--from", uri},
          {"migrate", "run", "--from", sound, "--to", uri},
          {"backup", uri, "--dir", dir},
          {"restore", sound, "--from", uri}
        }) {
      assertThat(Tool.fails(2, line)).contains("percent-encode").doesNotContain("zq", "127.0.0.9");
    }
    // the shell and its tools
    assertThatThrownBy(() -> TapUri.parse(uri))
        .hasMessageContaining("percent-encode")
        .hasMessageNotContaining("zq");
  }
}
