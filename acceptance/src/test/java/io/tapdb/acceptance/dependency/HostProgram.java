// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.embedded.EmbeddedTapDb;
import io.tapdb.testkit.Eventually;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Starts and ends sets in a JVM without a node's flags, and fails if they leave anything behind.
 */
final class HostProgram {
  private static final Path PROCESS = Path.of("/proc/self");
  private static final long NOISE_KIB = 24 << 10;

  /** From so many starts on, pools and caches have settled in the first half of them. */
  private static final int MANY_STARTS = 100;

  private static final long SETTLED_NOISE_KIB = 2 << 10;

  /** What the JVM takes for classes, compiled code and itself; it grows for hundreds of starts. */
  private static final Pattern OF_THE_JVM =
      Pattern.compile(
          "(?:Class|Metaspace|Symbol|Code|Compiler|Arena Chunk|Monitors|Tracking)"
              + " \\(reserved=\\d+KB, committed=(\\d+)KB");

  private HostProgram() {}

  public static void main(String[] arguments) throws Exception {
    List<Object> settings = settings();
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    useEveryLibrary();
    // a library's cleaner is started once, and lives as long as its classes; the JDK keeps the
    // thread that has waited for a child process for a minute
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().matches("Cleaner-.*|process reaper"))
        .forEach(threads::add);
    int starts = Integer.parseInt(arguments[0]);
    IntStream.range(0, starts / 5).forEach(HostProgram::startAndKill);
    long files = openFiles();
    long nativeThreads = nativeThreads();
    long memory = nativeKib();
    IntStream.range(0, starts / 2).forEach(HostProgram::startAndKill);
    long halfway = starts < MANY_STARTS ? 0 : nativeKibWithOnly(threads);
    IntStream.range(starts / 2, starts).forEach(HostProgram::startAndKill);

    // before a collection could close what was forgotten
    assertThat(openFiles()).isLessThanOrEqualTo(files);
    long last = nativeKibWithOnly(threads);
    System.out.println(starts + " starts: " + (last - memory) + " KiB more native memory");
    assertThat(last - memory).isLessThan(NOISE_KIB);
    if (starts >= MANY_STARTS) {
      System.out.println("in their second half: " + (last - halfway) + " KiB");
      assertThat(last - halfway).isLessThan(SETTLED_NOISE_KIB);
    }
    Eventually.passes(() -> assertThat(nativeThreads()).isLessThanOrEqualTo(nativeThreads));
    assertThat(ProcessHandle.current().children()).isEmpty();
    assertThat(settings()).isEqualTo(settings);
    assertThat(Path.of(System.getProperty("java.io.tmpdir"))).isEmptyDirectory();
    // is never closed, and must neither keep the JVM alive nor outlast it
    EmbeddedTapDb.start();
  }

  private static List<Object> settings() throws ReflectiveOperationException {
    return Arrays.asList(
        signalHandlers(),
        ZoneId.systemDefault(),
        Map.copyOf(System.getProperties()),
        List.of(Logger.getLogger("").getHandlers()),
        Thread.getDefaultUncaughtExceptionHandler(),
        Thread.currentThread().getContextClassLoader());
  }

  /** A handler is only told by replacing it; by reflection, since javac warns of these classes. */
  private static List<String> signalHandlers() throws ReflectiveOperationException {
    Class<?> signals = Class.forName("sun.misc.Signal");
    Class<?> handlers = Class.forName("sun.misc.SignalHandler");
    Method handle = signals.getMethod("handle", signals, handlers);
    List<String> found = new ArrayList<>();
    for (String name : List.of("HUP", "INT", "TERM", "USR1")) {
      Object signal = signals.getConstructor(String.class).newInstance(name);
      Object handler = handle.invoke(null, signal, handlers.getField("SIG_DFL").get(null));
      handle.invoke(null, signal, handler);
      // the JDK wraps its own anew each time
      found.add(String.valueOf(handler));
    }
    return found;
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
      if (round % 2 == 0) {
        set.command(
            primary,
            "test",
            "{createSearchIndexes: 'c', indexes: [{definition: {mappings: {dynamic: true}}}]}");
        set.command(
            primary,
            "test",
            "{aggregate: 'c', pipeline: [{$search: {exists: {path: '_id'}}}], cursor: {batchSize: 1}}");
      }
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

  /** Those of the JVM itself and of native libraries. */
  private static long nativeThreads() {
    return (long) PROCESS.resolve("task").toFile().list().length
        - Thread.getAllStackTraces().size();
  }

  private static long nativeKibWithOnly(Set<Thread> threads) throws IOException, JMException {
    Eventually.passes(() -> assertThat(Thread.getAllStackTraces().keySet()).isSubsetOf(threads));
    return nativeKib();
  }

  /** The heap has a fixed size and is touched at the start, so what grows is native. */
  private static long nativeKib() throws IOException, JMException {
    System.gc();
    diagnose("systemTrimNativeHeap");
    String status = Files.readString(PROCESS.resolve("status"));
    long resident = Long.parseLong(status.replaceAll("(?s).*RssAnon:\\s*(\\d+).*", "$1"));
    return resident
        - OF_THE_JVM
            .matcher(diagnose("vmNativeMemory", "summary"))
            .results()
            .mapToLong(row -> Long.parseLong(row.group(1)))
            .sum();
  }

  private static String diagnose(String command, String... options) throws JMException {
    return (String)
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                command,
                options.length == 0 ? null : new Object[] {options},
                options.length == 0 ? null : new String[] {String[].class.getName()});
  }
}
