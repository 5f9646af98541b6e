// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JVM flags that the launcher chooses for a node, on simulated machines. */
class LauncherFlagsTest {
  private static final Path DIRECTORY =
      Path.of(System.getProperty("tapdb.root"), "dist/src/main/jvm");
  private static final String COMPACT_HEADERS = "UseCompactObjectHeaders";

  /** 64 processors and 256 GiB, with test directories in place of the system's. */
  private static final String LARGE_MACHINE =
      "nproc() { echo 64; }; proc=$root/proc; control_groups=$root/cgroup; java_version=25; ";

  @TempDir private Path root;

  /** Runs a script after loading the launcher's functions. */
  private List<String> run(String script, Map<String, String> environment) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            "bash",
            "-c",
            "set -euo pipefail; jvm_directory=$0; root=$1; source \"$0/flags.sh\";"
                + " source \"$0/memory.sh\"; "
                + script,
            DIRECTORY.toString(),
            root.toString());
    builder.environment().keySet().removeIf(name -> name.startsWith("TAPDB_"));
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(out).isZero();
    return out.lines().toList();
  }

  private List<String> flags(String script) throws Exception {
    return run(script + "node_flags; with_memory; printf '%s\\n' \"${flags[@]}\"", Map.of());
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text + "\n");
  }

  private String limits() throws Exception {
    write("proc/meminfo", "MemTotal:       268435456 kB\nMemFree:        1 kB");
    String script = "measure_memory; count_processors; echo $memory $processors";
    return run(LARGE_MACHINE + script, Map.of()).getFirst();
  }

  @Test
  void withoutLimitsTheMachineCounts() throws Exception {
    assertThat(limits()).isEqualTo("262144 64");
    write("proc/self/cgroup", "0::/");
    assertThat(limits()).isEqualTo("262144 64");
    write("cgroup/user/memory.max", "max");
    write("cgroup/user/cpu.max", "max 100000");
    write("proc/self/cgroup", "0::/user");
    assertThat(limits()).isEqualTo("262144 64");
  }

  @Test
  void theSmallestLimitOfAServiceAndTheSlicesAboveItCounts() throws Exception {
    write("proc/self/cgroup", "0::/system.slice/data.slice/tapdb.service");
    write("cgroup/system.slice/data.slice/tapdb.service/memory.max", "8589934592");
    write("cgroup/system.slice/data.slice/tapdb.service/cpu.max", "1200000 100000");
    assertThat(limits()).isEqualTo("8192 12");
    write("cgroup/system.slice/memory.max", "4294967296");
    write("cgroup/system.slice/cpu.max", "250000 100000");
    assertThat(limits()).isEqualTo("4096 3");
    write("cgroup/system.slice/data.slice/memory.high", "2147483648");
    assertThat(limits()).isEqualTo("2048 3");
  }

  @Test
  void aContainerSeesItsOwnLimitsAtTheTop() throws Exception {
    write("proc/self/cgroup", "0::/");
    write("cgroup/memory.max", "3221225472");
    write("cgroup/cpu.max", "50000 100000");
    assertThat(limits()).isEqualTo("3072 1");
  }

  @Test
  void theFirstVersionOfControlGroupsHasATreeForEachKind() throws Exception {
    write("proc/self/cgroup", "9:memory:/docker/1f\n4:cpu,cpuacct:/docker/1f\n1:name=systemd:/");
    write("cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
    write("cgroup/memory/docker/memory.limit_in_bytes", "1073741824");
    write("cgroup/cpu,cpuacct/docker/1f/cpu.cfs_quota_us", "-1");
    write("cgroup/cpu,cpuacct/docker/1f/cpu.cfs_period_us", "100000");
    write("cgroup/cpu,cpuacct/cpu.cfs_quota_us", "200000");
    write("cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000");
    assertThat(limits()).isEqualTo("1024 2");
  }

  @Test
  void theHeapFitsTheLimit() throws Exception {
    write("proc/meminfo", "MemTotal:       268435456 kB");
    assertThat(flags(LARGE_MACHINE)).contains("-Xmx31744m", "-XX:+UseParallelGC");
    write("proc/self/cgroup", "0::/tapdb.service");
    write("cgroup/tapdb.service/cpu.max", "200000 100000");
    write("cgroup/tapdb.service/memory.max", "34359738368");
    assertThat(flags(LARGE_MACHINE)).contains("-Xmx4096m", "-XX:+UseParallelGC");
    write("cgroup/tapdb.service/memory.high", "2147483648");
    assertThat(flags(LARGE_MACHINE)).contains("-Xmx512m");
    write("cgroup/tapdb.service/memory.high", "805306368");
    assertThat(flags(LARGE_MACHINE)).contains("-Xmx274m", "-Xms122m");
    write("cgroup/tapdb.service/memory.high", "100663296");
    assertThat(flags(LARGE_MACHINE)).contains("-Xmx48m", "-Xms35m");
  }

  /** With compact headers, versions 25 and 26 miscompile byte array copies (JDK-8380060). */
  @ParameterizedTest
  @CsvSource({"25, true", "26, true", "27, false"})
  void compactHeadersAreOffWhereTheyAreBroken(int version, boolean off) throws Exception {
    List<String> flags = flags("java_version=" + version + "; ");
    assertThat(flags).noneMatch(flag -> flag.equals("-XX:+" + COMPACT_HEADERS));
    assertThat(flags.contains("-XX:-" + COMPACT_HEADERS)).isEqualTo(off);
  }

  @ParameterizedTest
  @CsvSource({"2, '', 1", "8, '', 2", "64, '', 4", "2, 16, 16"})
  void mallocHasFewArenasUnlessTheUserWantsMore(int processors, String given, String arenas)
      throws Exception {
    String script =
        "nproc() { echo "
            + processors
            + "; }; java_version=25; node_flags; printenv MALLOC_ARENA_MAX";
    assertThat(run(script, Map.of("MALLOC_ARENA_MAX", given))).containsExactly(arenas);
  }

  @Test
  void theLauncherCountsTheProcessorsThatTheJvmIsToldOf() throws Exception {
    String script = LARGE_MACHINE + "count_processors; echo $processors";
    assertThat(run(script, Map.of("TAPDB_JAVA_OPTS", "-XX:ActiveProcessorCount=16 -ea")))
        .containsExactly("16");
  }

  @Test
  void onlyARuntimeWithTheCompilerIsAskedForItsModule(@TempDir Path runtime) throws Exception {
    String compiler = "--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED";
    assertThat(flags("java_version=25; ")).contains(compiler);
    assertThat(flags("java_version=25; java_home=$root; ")).doesNotContain(compiler);

    Files.writeString(runtime.resolve("release"), "MODULES=\"java.base jdk.compiler\"\n");
    assertThat(flags("java_version=25; java_home='" + runtime + "'; ")).contains(compiler);
  }

  @ParameterizedTest
  @CsvSource({
    "TAPDB_JAVA_OPTS, -Xmx1g -XX:+UseZGC, false",
    "JAVA_TOOL_OPTIONS, -XX:+UseG1GC, false",
    "JDK_JAVA_OPTIONS, -XX:+UseParallelGC, false",
    "TAPDB_JAVA_OPTS, -XX:+UseNUMA -XX:+DisableExplicitGC, true"
  })
  void noProcessGetsASecondCollector(String variable, String value, boolean own) throws Exception {
    for (String kind : List.of("node_flags", "tool_flags", "backup_tool_flags")) {
      String script = "nproc() { echo 2; }; java_version=25; " + kind + "; echo \"${flags[@]}\"";
      String flags = run(script, Map.of(variable, value)).getFirst();
      assertThat(flags.matches(".*-XX:[+]Use\\w+GC.*")).as(kind).isEqualTo(own);
    }
  }

  @Test
  void theInitialHeapOfANodeDoesNotExceedTheLimitOfATool() throws Exception {
    String script = LARGE_MACHINE + "tool_flags; echo \"${flags[@]}\"";
    assertThat(run(script, Map.of()).getFirst()).contains("-Xmx768m");
    assertThat(run(script, Map.of("TAPDB_JAVA_OPTS", "-Xms1g")).getFirst()).doesNotContain("-Xmx");
  }

  /** The JVM refuses to start with an initial heap above its limit. */
  @Test
  void aLimitThatTheLauncherCannotFollowGetsASmallInitialHeap() throws Exception {
    assertThat(flags(LARGE_MACHINE + "TAPDB_JAVA_OPTS=-XX:MaxHeapSize=300m; ")).contains("-Xms64m");
    assertThat(flags(LARGE_MACHINE + "_JAVA_OPTIONS=-Xmx300m; ")).contains("-Xms64m");
  }

  private String toolFlags() throws Exception {
    return run(LARGE_MACHINE + "tool_flags; echo \"${flags[@]}\"", Map.of()).getFirst();
  }

  @Test
  void aToolTakesWhatItsControlGroupHasFree() throws Exception {
    write("proc/self/cgroup", "0::/pod");
    write("cgroup/pod/memory.max", "max");
    write("cgroup/pod/memory.current", Long.toString(2000L << 20));
    assertThat(toolFlags()).contains("-Xmx768m");
    write("cgroup/pod/memory.max", Long.toString(2048L << 20));
    assertThat(toolFlags()).contains("-Xmx96m");
    write("cgroup/pod/memory.stat", "anon 5\nactive_file 104857600\ninactive_file 419430400");
    assertThat(toolFlags()).contains("-Xmx324m");
  }

  @Test
  void theFirstVersionOfControlGroupsTellsWhatIsFreeToo() throws Exception {
    write("proc/self/cgroup", "9:memory:/pod");
    write("cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
    write("cgroup/memory/pod/memory.limit_in_bytes", Long.toString(1024L << 20));
    write("cgroup/memory/pod/memory.usage_in_bytes", Long.toString(600L << 20));
    write("cgroup/memory/pod/memory.stat", "inactive_file 9999999\ntotal_inactive_file 104857600");
    assertThat(toolFlags()).contains("-Xmx300m");
  }

  @Test
  void theThreadsOfOtherProgramsAreNotTakenForProcessors() throws Exception {
    String script =
        "nproc() { echo ${OMP_NUM_THREADS:-${OMP_THREAD_LIMIT:-64}}; }; proc=$root;"
            + " count_processors; echo $processors $OMP_NUM_THREADS";
    assertThat(run(script, Map.of("OMP_NUM_THREADS", "1", "OMP_THREAD_LIMIT", "2")))
        .containsExactly("64 1");
  }

  @Test
  void aNodeWithALimitOfMemoryReturnsLargeBlocksToTheSystem() throws Exception {
    String script = "with_memory --memoryMB 768;" + " printenv MALLOC_MMAP_THRESHOLD_";
    assertThat(run(script, Map.of("MALLOC_MMAP_THRESHOLD_", ""))).containsExactly("2097152");
  }

  @ParameterizedTest
  @CsvSource({
    "java.base jdk.incubator.vector, --port=1, -Xmx1g, true",
    "java.base, --port=1, -Xmx1g, false",
    "java.base jdk.incubator.vector, --port=1 --help, -Xmx1g, false",
    "java.base jdk.incubator.vector, --port=1, -XX:TieredStopAtLevel=1, false"
  })
  void onlyANodeThatCanUseVectorInstructionsGetsThem(
      String modules, String arguments, String options, boolean added) throws Exception {
    Files.writeString(root.resolve("release"), "MODULES=\"" + modules + "\"\n");
    String script =
        "java_home=$root; flags=(-); with_vector_instructions " + arguments + "; echo ${flags[*]}";
    assertThat(run(script, Map.of("TAPDB_JAVA_OPTS", options)))
        .containsExactly(added ? "- --add-modules=jdk.incubator.vector" : "-");
  }

  /** Except for the sizes, and the reaction when the heap is full. */
  @Test
  void testsRunWithTheFlagsOfNodes() throws Exception {
    List<String> flags =
        flags("nproc() { echo 2; }; java_version=" + Runtime.version().feature() + "; ");
    List<String> own = ManagementFactory.getRuntimeMXBean().getInputArguments();
    assertThat(own)
        .containsAll(
            flags.stream()
                .filter(flag -> flag.matches("(-XX:|--add-|--enable-).*"))
                .filter(
                    flag -> !flag.matches(".*(HeapFreeRatio|NewRatio|SizePolicyWithSystemGC).*"))
                .filter(
                    flag ->
                        !flag.matches(
                            "-XX:([+]ExitOnOutOfMemoryError|(New|MaxNew|MaxDirectMemory)Size=.*)"))
                .toList());
  }
}
