// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.port.UserRequests;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.user.OperatorRequests;
import io.tapdb.server.user.ResetFile;
import io.tapdb.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code tapdb user reset} leaves in a directory, and what a node reads from it. */
class ResetCommandTest {
  @TempDir private Path directory;
  private final StringWriter said = new StringWriter();

  private OperatorRequests requests() {
    return new OperatorRequests(Map.of(), directory);
  }

  private String passwordFile(String text) throws IOException {
    return Files.writeString(directory.resolve("password"), text).toString();
  }

  private int reset(String... more) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("user", "reset", "--dbpath", directory.toString()));
    arguments.addAll(List.of("--passwordFile", passwordFile("correct horse\n")));
    arguments.addAll(List.of(more));
    PrintWriter out = new PrintWriter(said, true);
    return Main.commandLine().setOut(out).setErr(out).execute(arguments.toArray(String[]::new));
  }

  @Test
  void aStrayArgumentIsNamed() throws IOException {
    assertThat(reset("boss", "clerk")).isEqualTo(2);
    assertThat(said.toString()).contains("'clerk'", "see tapdb user reset --help");
  }

  @Test
  void aResetIsKeptWithoutItsPasswordAndForTheOwnerOnly() throws IOException {
    DataDirectory.open(directory, "rocksdb").close();
    assertThat(reset("--authenticationDatabase", "shop", "--root", "a \"b\"")).isZero();
    Path file = directory.resolve(ResetFile.NAME);
    assertThat(Files.readString(file)).doesNotContain("horse");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    UserRequests.Reset read = requests().reset().orElseThrow();
    assertThat(read.user()).isEqualTo(new QualifiedName("a \"b\"", "shop"));
    assertThat(read.asRoot()).isTrue();
    assertThat(read.credentials().size()).isEqualTo(2);
    requests().removeReset();
    assertThat(requests().reset()).isEmpty();
    Files.writeString(file, "{\"user\": ");
    assertThatThrownBy(() -> requests().reset()).hasMessageContaining(ResetFile.NAME);
  }

  @Test
  void aResetNeedsTheDirectoryOfAStoppedNode() throws IOException {
    assertThat(reset("a")).isEqualTo(1);
    DataDirectory held = DataDirectory.open(directory, "rocksdb");
    assertThat(reset("a")).isEqualTo(1);
    held.close();
    assertThat(reset("--authenticationDatabase", "local", "a")).isEqualTo(1);
    assertThat(said.toString()).contains("is not the data directory", "stop it first", "local");
    assertThat(requests().reset()).isEmpty();
  }
}
