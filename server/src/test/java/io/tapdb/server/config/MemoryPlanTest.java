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
      "memory=8000; flags=(); with_wanted_memory \"$@\" || echo refused; echo \"${flags[*]:-}\"";

  @TempDir Path directory;

  private static String run(String script, String... arguments) throws Exception {
    String file = System.getProperty("tapdb.root") + "/dist/src/main/jvm/memory.sh";
    String prelude = "set -euo pipefail; unset TAPDB_JAVA_OPTS; processors=8; source \"$0\"; ";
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
  @CsvSource({
    "-XX:+UseSerialGC -Xmx512m, '', true",
    "-XX:+UseSerialGC -Xmx1004m -Xmx448m, '', false",
    "-XX:+UseSerialGC -Xmx448m, -Xmx2g, true",
    "-XX:+UseSerialGC -Xmx512m, -Xmx256m, false",
    "-XX:+UseSerialGC -Xmx512m, -XX:NewRatio=1, false",
    "-Xmx2g, '', false"
  })
  void theSerialCollectorGetsASmallYoungGeneration(String own, String users, boolean small)
      throws Exception {
    String script = "flags=($1); TAPDB_JAVA_OPTS=$2; with_small_young_generation; echo ${flags[*]}";
    assertThat(run(script, own, users)).isEqualTo(small ? own + " -XX:MaxNewSize=64m" : own);
  }

  @ParameterizedTest
  @CsvSource({
    "25, -XX:+UseSerialGC, '', true",
    "25, -Xmx2g, -XX:+UseSerialGC, true",
    "21, -XX:+UseSerialGC, '', false",
    "25, -XX:+UseSerialGC, -XX:MinHeapFreeRatio=50, false",
    "25, -XX:+UseSerialGC, -Xminf0.3, false",
    "25, -Xmx2g, '', false"
  })
  void theHeapOfTheSerialCollectorShrinks(String java, String own, String users, boolean shrinks)
      throws Exception {
    String script =
        "flags=($1); TAPDB_JAVA_OPTS=$2; java_version=$3; with_shrinking_heap; echo ${flags[*]}";
    assertThat(run(script, own, users, java))
        .isEqualTo(
            shrinks
                ? own + " -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=10 -XX:-ShrinkHeapInSteps"
                : own);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "108, 108", "359, 256", "939, 313"})
  void theBlockCacheLeavesMostOfALargePartToThePageCache(long part, long blockCache) {
    assertThat(new MemoryPlan("3072", 3072, part).blockCacheMegabytes()).isEqualTo(blockCache);
  }

  @Test
  void theSerialCollectorGetsNoHugeHeap() throws Exception {
    assertThat(run("processors=2; divide_memory 48000; echo $heap")).isEqualTo("4096");
  }

  @Test
  void theOptionHasTwoSpellingsAndMayBeAPercentage() throws Exception {
    assertThat(run(FLAGS, "--port", "1")).isEmpty();
    assertThat(run(FLAGS, "--memoryMB", "1024", "--auth"))
        .isEqualTo(run(FLAGS, "--memoryMB=1024", "--port", "1"))
        .contains("-Xmx448m", "-XX:MaxDirectMemorySize=424m", "cacheMB=108");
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
        .contains("-Xmx2048m", "-XX:MaxDirectMemorySize=1024m", "cacheMB=1088");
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
  void theNodeObjectsToWhatTheLauncherMisread() {
    MemoryPlan none = new MemoryPlan(null, 0, 0);
    MemoryPlan some = new MemoryPlan("2048", 2048, 300);

    assertThat(none.objection(null)).isEmpty();
    assertThat(some.objection("2048")).isEmpty();
    assertThat(none.objection("2048").orElseThrow())
        .contains("is 2048, but the launcher read none");
    assertThat(some.objection(null).orElseThrow()).contains("not set, but the launcher read 2048");
    assertThat(some.objection("2048g").orElseThrow()).contains("takes a number");
    assertThat(none.objection("101%").orElseThrow()).contains("1% to 100%");
  }
}
