// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.replica.port.UserRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first user's variables. */
class OperatorRequestsTest {
  private static final String PREFIX = "TAPDB_INITDB_ROOT_";

  @TempDir private Path directory;

  private OperatorRequests with(String... variables) {
    Map<String, String> environment = new HashMap<>();
    for (int i = 0; i < variables.length; i += 2) {
      environment.put(PREFIX + variables[i], variables[i + 1]);
    }
    return new OperatorRequests(environment, directory);
  }

  private String passwordFile(String text) throws IOException {
    return Files.writeString(directory.resolve("password"), text).toString();
  }

  @Test
  void theFirstUserHasItsPasswordInAVariableOrAFile() throws IOException {
    assertThat(with().firstUser()).isEmpty();
    assertThat(with("USERNAME", "", "PASSWORD", "").firstUser()).isEmpty();
    UserRequests.FirstUser expected = new UserRequests.FirstUser("a", " p w");
    assertThat(with("USERNAME", "a", "PASSWORD", " p w").firstUser()).contains(expected);
    assertThat(with("USERNAME", "a", "PASSWORD_FILE", passwordFile(" p w\r\n")).firstUser())
        .contains(expected);
  }

  @Test
  void halfAFirstUserStopsTheStart() throws IOException {
    for (OperatorRequests each :
        List.of(
            with("USERNAME", "a"),
            with("PASSWORD", "secret"),
            with("USERNAME", "a", "PASSWORD", "secret", "PASSWORD_FILE", "f"),
            with("USERNAME", "a", "PASSWORD_FILE", directory.resolve("none").toString()),
            with("USERNAME", "a", "PASSWORD_FILE", passwordFile("\n")))) {
      assertThatThrownBy(each::firstUser)
          .isInstanceOf(IOException.class)
          .hasMessageNotContaining("secret");
    }
  }
}
