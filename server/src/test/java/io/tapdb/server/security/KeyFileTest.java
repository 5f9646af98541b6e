// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: key files as operators write them are read, and no error shows a key. */
class KeyFileTest {
  @TempDir Path directory;

  private List<String> read(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("keys"), text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    return KeyFile.read(file);
  }

  @Test
  void aKeyMaySpanLines() throws IOException {
    assertThat(read("abc+/\r\n DEF==\n")).containsExactly("abc+/DEF==");
    assertThat(read("a".repeat(1024))).hasSize(1);
  }

  @Test
  void keysAreTextWhateverTheyLookLikeToYaml() throws IOException {
    assertThat(read("# old, new\n- 0012345\n- first\n  second\n- '1e1234'\n"))
        .containsExactly("0012345", "firstsecond", "1e1234");
    assertThat(read("\"quotedKey\"")).containsExactly("quotedKey");
  }

  @Test
  void mistakesAreNamedWithoutTheKey() {
    Map.of(
            "",
            "0 characters",
            "- secret\n- short",
            "5 characters",
            "secret".repeat(200),
            "1200 characters",
            "secret-key!",
            "outside of base64",
            "- secret\nsecret2\n- secret3",
            "indent",
            "secret: secret",
            "neither one key",
            "[]",
            "neither one key",
            "[".repeat(60_000),
            "neither one key",
            "secret".repeat(20_000),
            "too large")
        .forEach(
            (text, reason) ->
                assertThatThrownBy(() -> read(text))
                    .hasMessageContaining(reason)
                    .hasMessageNotContaining("secret")
                    .hasNoCause());
  }

  @Test
  void onlyAFileOfRootMayBeReadByItsGroup() {
    for (int mode : new int[] {0400, 0600}) {
      assertThat(KeyFile.isPrivate(mode, false)).isTrue();
    }
    for (int mode : new int[] {0440, 0640}) {
      assertThat(KeyFile.isPrivate(mode, true)).isTrue();
      assertThat(KeyFile.isPrivate(mode, false)).isFalse();
    }
    for (int mode : new int[] {0644, 0660, 0604, 0610}) {
      assertThat(KeyFile.isPrivate(mode, true)).isFalse();
    }
  }
}
