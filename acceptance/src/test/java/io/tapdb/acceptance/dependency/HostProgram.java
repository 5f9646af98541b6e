// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.embedded.EmbeddedTapDb;
import io.tapdb.testkit.Eventually;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Starts and ends sets in a JVM without a node's flags, and fails if they leave anything behind.
 */
final class HostProgram {
  private static final Path PROCESS = Path.of("/proc/self");
  private static final long NOISE_KIB = 24 << 10;

  private HostProgram() {}

  public static void main(String[] arguments) throws Exception {
    List<Object> settings = settings();
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    useEveryLibrary();
    // a library's cleaner is started once, and lives as long as its classes
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("Cleaner-"))
        .forEach(threads::add);
    int starts = Integer.parseInt(arguments[0]);
    IntStream.range(0, starts / 5).forEach(HostProgram::startAndKill);
    long files = openFiles();
    long memory = nativeKib();
    IntStream.range(0, starts).forEach(HostProgram::startAndKill);

    // before a collection could close what was forgotten
    assertThat(openFiles()).isLessThanOrEqualTo(files);
    Eventually.passes(() -> assertThat(Thread.getAllStackTraces().keySet()).isSubsetOf(threads));
    long grown = nativeKib() - memory;
    System.out.println(starts + " starts: " + grown + " KiB more native memory");
    assertThat(grown).isLessThan(NOISE_KIB);
    assertThat(settings()).isEqualTo(settings);
    assertThat(Path.of(System.getProperty("java.io.tmpdir"))).isEmptyDirectory();
    // is never closed, and must neither keep the JVM alive nor outlast it
    EmbeddedTapDb.start();
  }

  private static List<Object> settings() {
    return Arrays.asList(
        ZoneId.systemDefault(),
        Map.copyOf(System.getProperties()),
        List.of(Logger.getLogger("").getHandlers()),
        Thread.getDefaultUncaughtExceptionHandler(),
        Thread.currentThread().getContextClassLoader());
  }

  private static void useEveryLibrary() {
    String commands =
        """
        {create: 'm', storage: 'memory'}
        {insert: 'm', documents: [{}]}
        {createIndexes: 'c', indexes: [{key: {t: 'text'}, name: 't'}, {key: {p: '2dsphere'}, name: 'p'}]}
        {insert: 'c', documents: [{t: 'apples', p: [1, 2], d: {$numberDecimal: '2'}}]}
        {find: 'c', sort: {t: 1}, collation: {locale: 'de'}, projection: {e: {$exp: '$d'}}}
        {createUser: 'u', pwd: 'p', roles: []}
        {serverStatus: 1}
        """;
    try (var set = EmbeddedTapDb.start()) {
      commands.lines().forEach(command -> set.command(0, "test", command));
    }
  }

  /** With a cursor left open on flushed data, which holds native objects. */
  private static void startAndKill(int round) {
    try (var set = EmbeddedTapDb.start(round % 10 == 0 ? 3 : 1)) {
      int primary = set.primary();
      set.command(primary, "test", "{insert: 'c', documents: [{}, {}, {}]}");
      set.command(primary, "admin", "{fsync: 1}");
      set.command(primary, "test", "{find: 'c', batchSize: 1}");
      set.kill(primary);
    }
  }

  /** The JVM itself opens files of the system for moments. */
  private static long openFiles() throws IOException {
    long count = 0;
    for (File each : PROCESS.resolve("fd").toFile().listFiles()) {
      count += each.getCanonicalPath().matches("/(sys/.*|proc/[a-z].*)") || !each.exists() ? 0 : 1;
    }
    return count;
  }

  /** The heap has a fixed size and is touched at the start, so what grows is native. */
  private static long nativeKib() throws IOException, JMException {
    System.gc();
    ManagementFactory.getPlatformMBeanServer()
        .invoke(
            new ObjectName("com.sun.management:type=DiagnosticCommand"),
            "systemTrimNativeHeap",
            null,
            null);
    return Long.parseLong(
        Files.readString(PROCESS.resolve("status")).replaceAll("(?s).*RssAnon:\\s*(\\d+).*", "$1"));
  }
}
