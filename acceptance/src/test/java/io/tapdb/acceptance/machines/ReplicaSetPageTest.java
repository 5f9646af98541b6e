// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: who follows docs/operate/replica-set.md gets a set, and can change it by members.md.
 * Method: every line of both pages is typed, in its order, on machines with their addresses.
 */
@Tag("release")
class ReplicaSetPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("tapdb.root"), "docs/operate/replica-set.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");
  private static final String ON = "# on ";
  private static final String FIRST = "10.0.0.11";

  /** What the page tells its reader to wait for: every member is in its final state. */
  private static final String SETTLED =
      """

      ;for (;;) {
        const states = rs.status().members.map(member => member.stateStr);
        const steady = states.every(state => ["PRIMARY", "SECONDARY", "ARBITER"].includes(state));
        // until its next heartbeat, a new primary also shows the old one as primary
        const primaries = states.filter(state => state == "PRIMARY").length;
        if (steady && primaries == 1 && db.hello().isWritablePrimary) {
          print("now " + states.sort().join(" "));
          break;
        }
        sleep(200);
      }
      """;

  @TempDir private Path directory;
  private String machine;
  private String shell;
  private String said;

  @Test
  @Timeout(400)
  void everyLineOfThePageDoesWhatItSays() throws IOException, InterruptedException {
    Optional<Machines> started = Machines.start(6, directory);
    assumeTrue(started.isPresent(), "this user may not create network namespaces (unshare, ip)");
    try (Machines machines = started.get()) {
      StringBuilder script = new StringBuilder();
      String pages = Files.readString(PAGE) + Files.readString(PAGE.resolveSibling("members.md"));
      for (MatchResult block : BLOCK.matcher(pages).results().toList()) {
        if (block.group(1).equals("js")) {
          script.append(block.group(2)).append(SETTLED);
        } else {
          type(machines, script);
          for (String line : block.group(2).lines().toList()) {
            enter(machines, line);
          }
        }
      }
      type(machines, script);
    }
    assertThat(said).endsWith("now PRIMARY SECONDARY SECONDARY SECONDARY");
  }

  private void enter(Machines machines, String line) throws IOException, InterruptedException {
    if (line.startsWith(ON)) {
      machine = line.substring(ON.length());
    } else if (line.startsWith("./tapdb shell")) {
      shell = line;
    } else if (line.startsWith("./tapdb start")) {
      if (!machine.equals(FIRST)) {
        run(machines, "cp -p ../" + FIRST + "/keyfile .");
      }
      machines.startUntil("Waiting for connections", machine, line);
    } else {
      run(machines, line);
    }
  }

  private void run(Machines machines, String line) throws IOException, InterruptedException {
    assertThat(machines.run(machine, line)).as(line).startsWith("0 ");
  }

  /** Types what has come together since the last command line, which saves starts of the shell. */
  private void type(Machines machines, StringBuilder script)
      throws IOException, InterruptedException {
    if (!script.isEmpty()) {
      Path file = directory.resolve("typed.js");
      Files.writeString(file, script);
      Path passwords = Files.writeString(directory.resolve("passwords"), "secret\nsecret\n");
      said = machines.run(machine, shell + " --quiet " + file + " <" + passwords);
      assertThat(said).as("%s", script).startsWith("0 ");
      script.setLength(0);
    }
  }
}
