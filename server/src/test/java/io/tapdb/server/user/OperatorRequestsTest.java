// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.port.UserRequests;
import io.tapdb.server.config.DataDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first user's variables, and what {@code tapdb user reset} leaves in a directory. */
class OperatorRequestsTest {
  private static final String PREFIX = "TAPDB_INITDB_ROOT_";

  @TempDir private Path directory;
  private final StringWriter said = new StringWriter();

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

  private int reset(String... more) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("reset", "--dbpath", directory.toString()));
    arguments.addAll(List.of("--passwordFile", passwordFile("correct horse\n")));
    arguments.addAll(List.of(more));
    PrintWriter out = new PrintWriter(said, true);
    return Main.commandLine().setOut(out).setErr(out).execute(arguments.toArray(String[]::new));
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

  @Test
  void aResetIsKeptWithoutItsPasswordAndForTheOwnerOnly() throws IOException {
    DataDirectory.open(directory, "rocksdb").close();
    assertThat(reset("--authenticationDatabase", "shop", "--root", "a \"b\"")).isZero();
    Path file = directory.resolve(ResetFile.NAME);
    assertThat(Files.readString(file)).doesNotContain("horse");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    UserRequests.Reset read = with().reset().orElseThrow();
    assertThat(read.user()).isEqualTo(new QualifiedName("a \"b\"", "shop"));
    assertThat(read.asRoot()).isTrue();
    assertThat(read.credentials().size()).isEqualTo(2);
    with().removeReset();
    assertThat(with().reset()).isEmpty();
    Files.writeString(file, "{\"user\": ");
    assertThatThrownBy(() -> with().reset()).hasMessageContaining(ResetFile.NAME);
  }

  @Test
  void aResetNeedsTheDirectoryOfAStoppedNode() throws IOException {
    assertThat(reset("a")).isEqualTo(1);
    DataDirectory held = DataDirectory.open(directory, "rocksdb");
    assertThat(reset("a")).isEqualTo(1);
    held.close();
    assertThat(reset("--authenticationDatabase", "local", "a")).isEqualTo(1);
    assertThat(said.toString()).contains("is not the data directory", "stop it first", "local");
    assertThat(with().reset()).isEmpty();
  }
}
