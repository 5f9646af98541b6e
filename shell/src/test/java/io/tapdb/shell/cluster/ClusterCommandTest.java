// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages of the command when it starts nothing. */
class ClusterCommandTest {
  @TempDir private Path directory;

  private ToolRun cluster(String what, String... more) {
    String[] arguments = new String[4 + more.length];
    arguments[0] = "cluster";
    arguments[1] = what;
    arguments[2] = "--dir";
    arguments[3] = directory.toString();
    System.arraycopy(more, 0, arguments, 4, more.length);
    System.setProperty("tapdb.launcher", "/nowhere/tapdb");
    try {
      return ToolRun.of(arguments);
    } finally {
      System.clearProperty("tapdb.launcher");
    }
  }

  @Test
  void whatMakesNoSetIsRefused() {
    assertThat(cluster("start", "--members", "8").err()).contains("--members must be from 1 to 7");
    assertThat(cluster("start", "--members", "0").err()).contains("--members must be from 1 to 7");
    assertThat(cluster("start", "--members", "a:1,b:2").err())
        .contains("the number of its members, not 'a:1,b:2'; tapdb start --members takes a list");
    assertThat(cluster("start", "--members", "1", "--arbiter").err()).contains("--arbiter needs");
    assertThat(cluster("start", "--base-port", "65534").err()).contains("--base-port");
    assertThat(cluster("start", "--base-port", "0").code()).isEqualTo(2);
    assertThat(cluster("start", "--memoryMB", "767").err()).contains("a number from 768 on");
    assertThat(cluster("start", "--memoryMB", "2g").code()).isEqualTo(2);
    assertThat(ToolRun.of("cluster").err()).contains("start, status or stop");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void withoutASetThereIsNothingToShowOrStop() {
    assertThat(cluster("status"))
        .isEqualTo(
            new ToolRun(
                1,
                "",
                "tapdb: there is no set in " + directory + "; start one, or give its --dir"));
    assertThat(cluster("stop").code()).isEqualTo(1);
  }

  @Test
  void membersThatDoNotRunAreDown() throws IOException {
    new Layout(2, false, 27901, Map.of()).write(directory);
    Files.createDirectories(directory.resolve("27901"));
    // left behind by a killed process
    Files.writeString(directory.resolve("27901/tapdb.lock"), "999999999\n");
    // used by a process that is not a node
    Files.createDirectories(directory.resolve("27902"));
    Files.writeString(directory.resolve("27902/tapdb.lock"), ProcessHandle.current().pid() + "\n");

    ToolRun text = cluster("status");
    assertThat(text.code()).isEqualTo(1);
    assertThat(text.lines().getFirst().split("\\s+"))
        .containsExactly("-", "27901", "DOWN", "127.0.0.1:27901");
    assertThat(text.lines()).hasSize(2);
    assertThat(cluster("status", "--json").out())
        .isEqualTo(
            "[{\"pid\": null, \"port\": 27901, \"state\": \"DOWN\", \"host\": \"127.0.0.1:27901\"},"
                + " {\"pid\": null, \"port\": 27902, \"state\": \"DOWN\", \"host\":"
                + " \"127.0.0.1:27902\"}]");
    assertThat(cluster("stop").code()).isZero();
  }

  @Test
  void aSetStaysAsItWasMade() throws IOException {
    Layout made = new Layout(3, true, 27901, Map.of("syncdelay", "5"));
    made.write(directory);
    assertThat(Layout.read(directory)).contains(made);
    assertThat(cluster("start", "--members", "5").err()).contains("holds a set of 3 members");
    assertThat(cluster("start", "--base-port", "27001").err()).contains("from port 27901 on");
    new Layout(1, false, 27901, Map.of()).write(directory);
    assertThat(cluster("start", "--members", "2").err()).contains("a set of 1 member without");
    Files.writeString(directory.resolve("cluster.json"), "{members: 3}");
    assertThat(cluster("status").err()).contains("is damaged");
  }

  @Test
  void sparesComeAfterTheMembersAndStay() throws IOException {
    Layout made = new Layout(3, true, 27901, Map.of(), false, 1, "1024", true);
    assertThat(made.configuration().getList("members", Document.class))
        .extracting(row -> row.keySet().toString())
        .containsExactly(
            "[_id, host]", "[_id, host]", "[_id, host, arbiterOnly]", "[_id, host, spare]");
    made.write(directory);
    assertThat(Layout.read(directory)).contains(made);
    assertThat(made.uri("tapdb", "")).contains(":27903/").doesNotContain("27904");
    assertThat(cluster("status").lines()).hasSize(4);
    assertThat(cluster("start", "--spares", "2").err()).contains("3 members and 1 spare");
    assertThat(cluster("start", "--spares", "-1").err()).contains("--spares must be from 0");
  }

  @Test
  void theLastMemberIsTheArbiter() {
    Layout layout = new Layout(3, true, 27017, Map.of());
    assertThat(layout.uri("mongodb", "demo"))
        .isEqualTo("mongodb://127.0.0.1:27017,127.0.0.1:27018,127.0.0.1:27019/demo?replicaSet=rs0");
    assertThat(layout.configuration().getList("members", Document.class).getLast())
        .isEqualTo(
            new Document("_id", 2).append("host", "127.0.0.1:27019").append("arbiterOnly", true));
  }

  @Test
  void theDirectoryOfANewSetIsPrivate() throws IOException {
    new Layout(1, false, 27901, Map.of()).write(directory.resolve("set"));
    assertThat(Files.getPosixFilePermissions(directory.resolve("set")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }
}
