// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.integrations;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.set.Ports;
import io.tapdb.harness.set.SetAccess;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.TestLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * A copy of an example with a set of its own. It differs from the original in its ports, and logs
 * in with no more than the roles that the page names.
 */
final class Example implements AutoCloseable {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  private static final String QUICK_START = "-XX:TieredStopAtLevel=1";
  private static final String ROLES =
      "[{role: \"read\", db: \"shop\"}, {role: \"readWrite\", db: \"reports\"}, \"splitShop\"]";
  private static final String SPLIT_SHOP =
      "[{resource: {db: \"shop\", collection: \"\"}, actions: [\"splitVector\"]}]";

  private final String page = Files.readString(ROOT.resolve("docs/use/integrations.md"));
  private final Map<String, String> replacements = new HashMap<>();
  private final List<Terminal> terminals = new ArrayList<>();
  private final Path directory;
  private final TestCluster set;
  private final TapClient client;

  Example(Path directory) throws IOException {
    this.directory = directory;
    SetShape shape = SetShape.of(3).withParameter("enableTestCommands", 1);
    this.set = TestCluster.start(directory, shape, SetAccess.withLogins(directory));
    this.client = set.connect("&w=majority");
  }

  /** Creates the user, and copies and builds a directory of {@code examples}. */
  void install(String name) throws IOException {
    assertThat(page).contains(ROLES, SPLIT_SHOP);
    set.admin(
        set.awaitPrimary(),
        Document.parse("{createRole: 'splitShop', roles: [], privileges: " + SPLIT_SHOP + "}"));
    set.admin(
        set.awaitPrimary(),
        Document.parse("{createUser: 'connector', pwd: 'secret', roles: " + ROLES + "}"));
    replacements.put("mongodb://", "mongodb://connector:secret@");
    for (int member = 0; member < set.size(); member++) {
      replacements.put("127.0.0.1:" + (27017 + member), set.host(member));
    }
    for (int ofKafka : List.of(8083, 9092, 9093)) {
      replacements.put("127.0.0.1:" + ofKafka, "127.0.0.1:" + Ports.next());
    }
    Path original = ROOT.resolve("examples").resolve(name);
    try (Stream<Path> files = Files.walk(original)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(original.resolve("target"))) {
          copy(file, directory.resolve(ROOT.relativize(file)));
        }
      }
    }
    type("mvn -q -f examples/" + name + " package").awaitSuccess();
  }

  private void copy(Path from, Path to) throws IOException {
    String text = Files.readString(from);
    for (Map.Entry<String, String> each : replacements.entrySet()) {
      text = text.replace(each.getKey(), each.getValue());
    }
    Files.createDirectories(to.getParent());
    Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
    Files.writeString(to, text);
  }

  /** Starts a command that is on the page. */
  Terminal type(String command) throws IOException {
    assertThat(page).contains(command);
    return start(List.of(command.split(" ")));
  }

  /** Runs a script that the page gives to the shell. */
  void load(String script) throws IOException {
    assertThat(page).contains("./tapdb shell \"$uri\" " + script);
    List<String> shell = TestLauncher.command("shell", List.of());
    shell.addAll(List.of(set.uri(""), ROOT.resolve(script).toString()));
    start(shell).awaitSuccess();
  }

  private Terminal start(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("JDK_JAVA_OPTIONS", QUICK_START);
    builder.environment().put("JAVA_HOME", java17());
    terminals.add(new Terminal(builder, directory.resolve("terminal" + terminals.size() + ".log")));
    return terminals.getLast();
  }

  /** The JDK of the tests is too new for Spark and Flink. */
  private static String java17() throws IOException {
    if (System.getenv("JAVA17_HOME") != null) {
      return System.getenv("JAVA17_HOME");
    }
    try (Stream<Path> all = Files.list(Path.of("/usr/lib/jvm"))) {
      return all.map(Path::toString)
          .filter(home -> home.contains("-17-"))
          .sorted()
          .findFirst()
          .orElseThrow(() -> new AssertionError("install Java 17, or name one in JAVA17_HOME"));
    }
  }

  TestCluster set() {
    return set;
  }

  TapCollection<Document> collection(String database, String name) {
    return client.database(database).collection(name);
  }

  /** The documents of a collection that the example writes. */
  List<Document> report(String name) {
    return collection("reports", name).find().toList();
  }

  @Override
  public void close() {
    try (set;
        client) {
      terminals.reversed().forEach(Terminal::kill);
    }
  }
}
