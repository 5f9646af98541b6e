// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;
import picocli.CommandLine;

/**
 * A process that sends heavy work, so that its garbage does not pause the client whose latencies
 * are measured. It takes one step for each line of its input, and prints a line after it.
 */
final class Neighbour implements Closeable {
  private static final String RUN = "run";
  private static final String CLEAN_UP = "clean up";
  private static final String DONE = "done";

  private final Process process;

  Neighbour(String uri, Settings settings) throws IOException {
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // leaves the processors to the server
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xms1g",
                "-cp",
                System.getProperty("java.class.path"),
                Neighbour.class.getName(),
                uri + "&maxPoolSize=0&w=majority",
                "--scale=" + settings.scale())
            .redirectErrorStream(true)
            .start();
  }

  void prepare(HeavyWork work) throws IOException {
    ask(work.name());
  }

  void run() throws IOException {
    ask(RUN);
  }

  void cleanUp() throws IOException {
    ask(CLEAN_UP);
  }

  private void ask(String step) throws IOException {
    process.outputWriter(StandardCharsets.UTF_8).append(step).append('\n').flush();
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    List<String> printed = new ArrayList<>();
    for (String line = output.readLine(); !DONE.equals(line); line = output.readLine()) {
      if (line == null) {
        throw new IOException("the heavy work failed: " + String.join("\n", printed));
      }
      printed.add(line);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  public static void main(String[] arguments) throws IOException {
    BufferedReader steps =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (MongoClient client = MongoClients.create(arguments[0])) {
      client.getDatabase("admin").runCommand(new Document("ping", 1));
      Rounds rounds = new Rounds(client, CommandLine.populateCommand(new Settings(), arguments[1]));
      Rounds.Round round = new Rounds.Round(() -> {});
      for (String step = steps.readLine(); step != null; step = steps.readLine()) {
        switch (step) {
          case RUN -> round.work().run();
          case CLEAN_UP -> round.cleanUp().run();
          default -> round = rounds.prepare(HeavyWork.valueOf(step));
        }
        System.out.println(DONE);
      }
    }
  }
}
