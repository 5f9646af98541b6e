// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.Main;
import io.tapdb.shell.demo.TestNode;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Import and export that are ended from outside, as by Ctrl-C. */
@Timeout(120)
@Tag("release")
class InterruptedTransferTest {
  private static final int DOCUMENTS = 5000;
  private static final String TEXT = "x".repeat(300);

  @TempDir private static Path directory;
  private static TestNode node;
  private static TapClient client;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    node = TestNode.start(directory);
    client = node.client("test");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    client.close();
    node.close();
  }

  private static Process tool(String name, String collection) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", classPath(), Main.class.getName()));
    command.addAll(List.of(name, node.uri("test"), "--collection", collection));
    return new ProcessBuilder(command)
        .redirectError(directory.resolve(collection + ".err").toFile())
        .start();
  }

  /** Without the server's logging, which would write to standard output. */
  private static String classPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(each -> !each.contains("logback"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String errors(String collection) throws IOException {
    return Files.readString(directory.resolve(collection + ".err"));
  }

  @Test
  void anImportCountsWhatIsThereAndSaysHowToGoOn() throws Exception {
    Process tool = tool("import", "cut");
    try (OutputStream in = tool.getOutputStream()) {
      for (int i = 0; i < DOCUMENTS; i++) {
        String document = "{\"n\": " + i + ", \"text\": \"" + TEXT + "\"}\n";
        in.write(document.getBytes(StandardCharsets.UTF_8));
      }
      in.flush();
      while (client.database().collection("cut").countDocuments(new Document()) == 0) {
        assertThat(tool.isAlive()).as(errors("cut")).isTrue();
      }
      tool.toHandle().destroy();
      tool.waitFor();
    }
    long there = client.database().collection("cut").countDocuments(new Document());
    assertThat(errors("cut"))
        .contains(String.format(Locale.ROOT, "%,d documents imported into test.cut", there))
        .contains("The import was interrupted", "--mode upsert", "--drop");
  }

  @Test
  void anExportSaysThatItIsIncomplete() throws Exception {
    client
        .database()
        .collection("long")
        .insertMany(
            IntStream.range(0, DOCUMENTS)
                .mapToObj(i -> new Document("_id", i).append("text", TEXT))
                .toList());
    Process tool = tool("export", "long");
    // the rest does not fit into the pipe
    assertThat(tool.getInputStream().read()).isEqualTo('{');
    // not by the process itself, which would close the pipe as well
    tool.toHandle().destroy();
    tool.waitFor();
    assertThat(errors("long"))
        .contains("The export was interrupted after ", "what was written is incomplete");
  }

  @Test
  void anInterruptedExportLeavesNoPartOfAFile() throws IOException {
    Path target = directory.resolve("out.json");
    try (OutputFile output = OutputFile.create(target.toString())) {
      output.content().write('x');
      assertThat(output.abandon()).isEqualTo(target + " was not created");
      output.complete();
    }
    assertThat(target).doesNotExist();
    Files.writeString(target, "old");
    try (OutputFile output = OutputFile.create(target.toString())) {
      assertThat(output.abandon()).isEqualTo(target + " is unchanged");
    }
    OutputFile whole = OutputFile.create(target.toString());
    whole.complete();
    whole.close();
    assertThat(whole.abandon()).isEqualTo(target + " is complete");
    assertThat(directory.resolve("out.json.part")).doesNotExist();
  }
}
