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
 * Goal: an operator who follows docs/operate/security.md gets a set with roles and TLS. Method: its
 * blocks, and the one of docs/operate/tls.md that it refers to, are typed into one bash, on a
 * machine of its own whose ports are free.
 */
class SecurityPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("tapdb.root"), "docs/operate/security.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");
  private static final String CERTIFICATES = "Run the commands under [Certificates](tls.md";
  private static final String PASSWORD = "pass@word:of/the page";

  /** Stops at the first failure, and leaves no node behind. */
  private static final String START =
      """
      set -e
      trap 'kill -9 $(jobs -p) 2>/dev/null || ./tapdb cluster stop --dir set' EXIT
      export TAPDB_PASSWORD='%s'
      """
          .formatted(PASSWORD);

  /** The page's backup user can export data, users and roles, and they work on another node. */
  private static final String EXPORT =
      """
      mkdir -m 700 dump
      save() { ./tapdb export "tapdb://$hosts/admin?replicaSet=rs0" --tlsCAFile ca.pem \\
        -u bak --type bson "$@"; }
      save --db shop --collection stock --file dump/stock.bson
      save --collection system.users --file dump/users.bson
      save --collection system.roles --file dump/roles.bson
      ./tapdb start --dbpath restored --port 27020 --logpath restored.log &
      load() { ./tapdb import tapdb://127.0.0.1:27020/admin "$@"; }
      load --db shop --collection stock --file dump/stock.bson
      load --collection system.roles --file dump/roles.bson
      load --collection system.users --file dump/users.bson
      ./tapdb shell tapdb://127.0.0.1:27020/shop -u app \\
        --eval 'print("restored: " + db.stock.findOne()._id)'
      """;

  /** The console is at the address that the page names. */
  private static final String CONSOLE =
      """
      curl -sS --noproxy '*' --cacert ca.pem -u "admin:$TAPDB_PASSWORD" -o /dev/null -o /dev/null \\
        -w 'console: %{http_code}, ' https://127.0.0.1:28017/ https://127.0.0.1:28017/metrics
      """;

  @TempDir private Path directory;

  @Test
  @Tag("release")
  @Timeout(900)
  void everyBlockOfThePageDoesWhatItSays() throws IOException, InterruptedException {
    assertThat(type(withCertificates(Files.readString(PAGE))))
        .contains("as app: Unauthorized", "as nobody: Unauthorized")
        .contains("\"authenticate\"", "\"authCheck\"", "console: 200, console: 200, ")
        .contains("3 documents imported into admin.system.users", "restored: apple")
        .doesNotContain(PASSWORD);
  }

  /** Puts the block that creates certificates where the page sends its reader to it. */
  private static String withCertificates(String page) throws IOException {
    String tls = Files.readString(PAGE.resolveSibling("tls.md"));
    String section = tls.substring(tls.indexOf("### Certificates"));
    String block = BLOCK.matcher(section).results().findFirst().orElseThrow().group();
    assertThat(page).containsOnlyOnce(CERTIFICATES);
    return page.replace(CERTIFICATES, block + "\n");
  }

  private String type(String page) throws IOException, InterruptedException {
    Optional<Machines> started = Machines.start(1, directory);
    assumeTrue(started.isPresent(), "this user may not create network namespaces (unshare, ip)");
    try (Machines machines = started.get()) {
      Path script =
          Files.writeString(directory.resolve("typed.sh"), script(page) + CONSOLE + EXPORT);
      String said = machines.run("10.0.0.11", "bash " + script);
      assertThat(said).startsWith("0 ");
      return said;
    }
  }

  /** JavaScript is the input of the shell before it, with a password after each prompt. */
  private static String script(String page) {
    StringBuilder script = new StringBuilder(START);
    for (MatchResult block : BLOCK.matcher(page).results().toList()) {
      if (block.group(1).equals("js")) {
        script.setLength(script.length() - 1);
        String typed = block.group(2).replaceAll(".*passwordPrompt.*\n", "$0" + PASSWORD + "\n");
        script.append(" <<'TYPED'\n").append(typed).append("TYPED\n");
      } else {
        // a busy machine needs longer to start three members
        script.append(
            block
                .group(2)
                .replace("?replicaSet=rs0", "?replicaSet=rs0&serverSelectionTimeoutMS=120000"));
      }
    }
    return script.toString();
  }
}
