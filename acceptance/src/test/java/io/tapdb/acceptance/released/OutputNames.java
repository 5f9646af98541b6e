// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bson.Document;

/** What scripts parse: exit codes, and the fields in the output of tools and nodes. */
final class OutputNames {
  private static final String NOBODY = "tapdb://127.0.0.1:1/?serverSelectionTimeoutMS=100";

  private final Set<String> today = new TreeSet<>();

  private OutputNames() {}

  /**
   * The current names.
   *
   * @param cluster a directory as {@code cluster start} creates it, with one running member
   * @param log that member's log file
   */
  static Set<String> today(String uri, Path cluster, Path log) throws IOException {
    OutputNames names = new OutputNames();
    names.shell(uri);
    names.cluster(cluster);
    names.readyLine(log);
    names.report(uri);
    names.backup(uri, cluster.resolve("backup").toString(), cluster.resolve("restored").toString());
    return names.today;
  }

  private void shell(String uri) {
    String[] values = {
      "1 + 1",
      "'a'",
      "({a: NumberLong(1), b: [ISODate(0)]})",
      "undefined",
      "db.none.find()",
      "db.aggregate([{$documents: [{n: 1}, {n: 2}]}])",
    };
    for (String each : values) {
      ToolRun run = ToolRun.of("shell", uri, "--json", "--eval", each);
      today.add(
          "shell --json --eval " + each + " => " + run.code() + " " + run.out().lines().toList());
    }
    error("wrong command", ToolRun.of("shell", uri, "--eval", "db.runCommand({nonsense: 1})"));
    error("exception", ToolRun.of("shell", uri, "--eval", "throw new Error('no')"));
    today.add("shell, nobody there: exit " + ToolRun.of("shell", NOBODY, "--eval", "1").code());
    today.add("shell, wrong option: exit " + ToolRun.of("shell", "--nonsense").code());
  }

  private void error(String what, ToolRun run) {
    today.add("shell, " + what + ": exit " + run.code());
    fields("shell, " + what + ": ", Document.parse(run.err()));
  }

  private void cluster(Path directory) {
    ToolRun run = ToolRun.of("cluster", "status", "--json", "--dir", directory.toString());
    today.add("cluster status with a primary: exit " + run.code());
    List<Document> members =
        Document.parse("{all: " + run.out() + "}").getList("all", Document.class);
    fields("cluster status --json: ", members.getFirst());
    today.add("cluster status --json: state is " + members.getFirst().get("state"));
    ToolRun none = ToolRun.of("cluster", "status", "--dir", directory.resolve("none").toString());
    today.add("cluster status without a set: exit " + none.code());
  }

  private void report(String uri) {
    ToolRun.of("shell", uri, "--eval", "db.reported.insertOne({})");
    Document report = Document.parse(ToolRun.of("report", uri, "--json").out());
    report.keySet().forEach(name -> today.add("report --json: " + name));
    fields("report --json: collections.", report.getList("collections", Document.class).getFirst());
  }

  private void backup(String uri, String dir, String dbpath) {
    exit("backup", "backup", uri, "--dir", dir);
    exit("backup, nobody there", "backup", NOBODY, "--dir", dir);
    exit("backup, wrong option", "backup", "--nonsense");
    exit("restore --check", "restore", "--dir", dir, "--check");
    exit("restore --check without a folder", "restore", "--dir", dbpath, "--check");
    exit("restore --dbpath", "restore", "--dir", dir, "--dbpath", dbpath);
    exit("restore --dbpath, not empty", "restore", "--dir", dir, "--dbpath", dbpath);
    exit("inspect", "inspect", dbpath);
    exit("inspect, no data folder", "inspect", dir);
    ToolRun overview = ToolRun.of("inspect", dbpath, "--json");
    assertThat(overview.out()).as("%s after %s", overview, today).isNotEmpty();
    fields("inspect --json: ", Document.parse(overview.out()));
  }

  private void exit(String what, String... tool) {
    today.add(what + ": exit " + ToolRun.of(tool).code());
  }

  private void readyLine(Path log) throws IOException {
    for (String line : Files.readAllLines(log)) {
      Document parsed = Document.parse(line);
      if ("Waiting for connections".equals(parsed.get("msg"))) {
        fields("ready line: ", parsed);
        today.add("ready line: msg is Waiting for connections");
      }
    }
  }

  private void fields(String what, Document document) {
    document.forEach(
        (name, value) -> {
          today.add(what + name);
          if (value instanceof Document inner) {
            fields(what + name + ".", inner);
          }
        });
  }
}
