// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.port.MemoryShares;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the launcher finds and divides {@code --memoryMB}, and how the node checks that. */
class MemoryPlanTest {
  private static final String FLAGS =
      "measure_memory() { memory=8000; }; flags=(); if with_memory \"$@\"; then echo \"${flags[*]}\";"
          + " else echo refused; fi";

  @TempDir Path directory;

  private static String run(String script, String... arguments) throws Exception {
    String file = System.getProperty("tapdb.root") + "/dist/src/main/jvm";
    String prelude =
        "set -euo pipefail; unset TAPDB_JAVA_OPTS; source \"$0/flags.sh\"; source \"$0/memory.sh\"; ";
    List<String> command = new ArrayList<>(List.of("bash", "-c", prelude + script, file));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(out).isZero();
    return out.strip();
  }

  @ParameterizedTest
  @ValueSource(longs = {768, 1024, 2048, 3001, 18_000, 1_000_000})
  void thePartsAddUpAndDirectMemoryHoldsWhatConnectionsMay(long total) throws Exception {
    String shown = run("divide_memory " + total + "; echo $heap $direct $cache $runtime");
    List<Long> parts = Stream.of(shown.split(" ", -1)).map(Long::valueOf).toList();

    assertThat(parts.stream().mapToLong(Long::longValue).sum()).isEqualTo(total);
    assertThat(parts.getFirst()).isBetween(256L, 31_744L);
    long connections = MemoryShares.ofHeap(parts.getFirst() << 20).connections();
    assertThat(parts.get(1) << 20).isGreaterThanOrEqualTo(connections + (128 << 20));
  }

  @ParameterizedTest
  @ValueSource(longs = {2048, 3072, 8192, 1_000_000})
  void theCacheGetsMostOfALargeNode(long total) throws Exception {
    assertThat(Long.valueOf(run("divide_memory " + total + "; echo $cache")))
        .isGreaterThanOrEqualTo(total / 2);
  }

  @ParameterizedTest
  @CsvSource({
    "1024, '', 149",
    "2048, '', 170",
    "16384, '', 768",
    "1024, -Xmx2g, 682",
    "2048, -Xmx256m, 85",
    "2048, -XX:NewRatio=1, ''",
    "2048, -XX:+UseG1GC, ''"
  })
  void theYoungGenerationIsAThirdOfTheHeapUnlessTheUserDecides(
      int total, String users, String young) throws Exception {
    String flags = run("TAPDB_JAVA_OPTS=" + users + "; " + FLAGS, "--memoryMB=" + total);
    assertThat(flags.replaceAll(".*-XX:MaxNewSize=(\\d+)m.*|.*", "$1")).isEqualTo(young);
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage:\n  engine: memory", "storageEngine = \"inMemory\""})
  void theMemoryEngineGetsAHeapForItsKeys(String text) throws Exception {
    Path file = Files.writeString(directory.resolve("tapdb.conf"), text);
    assertThat(run(FLAGS, "--memoryMB=16384")).contains("-Xmx8192m", "borrowableMB=5888");
    assertThat(run(FLAGS, "--memoryMB=16384", "-f", file.toString()))
        .isEqualTo(run(FLAGS, "--storageEngine", "memory", "--memoryMB=16384"))
        .contains("-Xmx5685m");
  }

  @ParameterizedTest
  @CsvSource({
    "768, '', 274, 0",
    "1400, '', 649, 137",
    "2048, '', 1024, 512",
    "4096, -ea, 2048, 1280",
    "100000, '', 31744, 18988",
    "4096, -Xmx1g, 1024, ''",
    "4096, -XX:+UseG1GC, 768, ''",
    "4096, -XX:+DisableExplicitGC, 768, ''"
  })
  void theHeapMayGrowToHalfOfTheNodeIfTheCacheCanLendThat(
      int total, String users, int max, String borrowable) throws Exception {
    String flags = run("TAPDB_JAVA_OPTS=" + users + "; " + FLAGS, "--memoryMB=" + total);
    assertThat(flags).contains("-Xmx" + max + "m");
    assertThat(flags.replaceAll(".*borrowableMB=(\\d+).*|.*", "$1")).isEqualTo(borrowable);
  }

  @Test
  void theOptionHasTwoSpellingsAndMayBeAPercentage() throws Exception {
    assertThat(run(FLAGS, "--port", "1")).contains("-Xmx1000m").doesNotContain("wanted", "totalMB");
    assertThat(run(FLAGS, "--memoryMB", "1024", "--auth"))
        .isEqualTo(run(FLAGS, "--memoryMB=1024", "--port", "1"))
        .contains("-Xmx448m", "maxDirectMemory=" + (424 << 20), "cacheMB=108");
    assertThat(run(FLAGS, "--memoryMB", "75%")).contains("wanted=75%", "totalMB=6000");
  }

  @Test
  void onlyAPercentageIsRaisedToTheLeast() throws Exception {
    assertThat(run(FLAGS, "--memoryMB", "767")).isEqualTo("refused");
    assertThat(run(FLAGS, "--memoryMB", "1%")).contains("totalMB=768");
  }

  @Test
  void theOtherPartsMakeRoomForAHeapOfTheUsers() throws Exception {
    assertThat(run("TAPDB_JAVA_OPTS='-Xmx64m -Xmx2G -ea'; " + FLAGS, "--memoryMB=4096"))
        .contains("-Xmx2048m", "maxDirectMemory=" + (1024 << 20), "cacheMB=1184");
  }

  @ParameterizedTest
  @CsvSource({"-Xms2g, 2048", "-Xms128m, 768", "-Xms1g -Xmx2g, 2048", "-Xms2097153k, 2049"})
  void theHeapHoldsTheUsersInitialSize(String users, int heap) throws Exception {
    assertThat(run("TAPDB_JAVA_OPTS='" + users + "'; " + FLAGS, "--memoryMB=4096"))
        .contains("-Xmx" + heap + "m");
  }

  @ParameterizedTest
  @CsvSource({"1g, 512", "64m, 32", "64G, 2704"})
  void theCacheLeavesNetworkBuffersAndMemtablesTheirPartOfTheUsersDirectMemory(
      String limit, int cache) throws Exception {
    String users = "TAPDB_JAVA_OPTS=-XX:MaxDirectMemorySize=" + limit + "; ";
    assertThat(run(users + FLAGS, "--memoryMB=4096")).contains("cacheMB=" + cache + " ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "processManagement:\n  memoryMB: 2048",
        "processManagement:\r\n  memoryMB: '50%' # memoryMB: 900\r\n  #memoryMB: 800\r\n",
        "{\"processManagement\": {\"fork\": true, \"memoryMB\": 2048}}",
        "processManagement.memoryMB: 50%\n",
        "\ufeffmemoryMB=2048\nport = 1\n",
        "port = 1\n memoryMB = \"50%\"\n",
        "port = 1\n# memoryMB = 2048\n"
      })
  void launcherAndNodeReadAFileAlike(String text) throws Exception {
    Path file = Files.writeString(directory.resolve("tapdb.conf"), text);
    String find = "find_wanted_memory \"$@\"; echo \"$wanted_memory\"";

    assertThat(run(find, "--config", file.toString()))
        .isEqualTo(ConfigFile.read(file).options().getOrDefault("memoryMB", ""));
    assertThat(run(find, "-f", file.toString())).isEqualTo(run(find, "--config=" + file));
    assertThat(run(find, "--memoryMB=999", "--config=" + file)).isEqualTo("999");
  }

  @Test
  void theNodeLearnsWhetherItHasMoreThanTheMachine() throws Exception {
    assertThat(run(FLAGS, "--memoryMB", "64000")).contains("totalMB=64000", "machineMB=8000");
    assertThat(new MemoryPlan("8001", 8001, 300, 8000).exceedsMachine()).isTrue();
    assertThat(new MemoryPlan("100%", 8000, 300, 8000).exceedsMachine()).isFalse();
    assertThat(new MemoryPlan(null, 0, 300, 0).exceedsMachine()).isFalse();
  }

  @Test
  void theNodeObjectsToWhatTheLauncherMisread() {
    MemoryPlan none = new MemoryPlan(null, 0, 0, 0);
    MemoryPlan some = new MemoryPlan("2048", 2048, 300, 8000);

    assertThat(none.objection(null)).isEmpty();
    assertThat(some.objection("2048")).isEmpty();
    assertThat(none.objection("2048").orElseThrow())
        .contains("is 2048, but the launcher read none");
    assertThat(some.objection(null).orElseThrow()).contains("not set, but the launcher read 2048");
    assertThat(some.objection("2048g").orElseThrow()).contains("takes a number");
    assertThat(none.objection("101%").orElseThrow()).contains("1% to 100%");
  }
}
