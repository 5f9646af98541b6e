// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The CPU time of a node process, as Linux reports it, without the time of its JIT compilers.
 * Unlike the time on a clock, it does not grow while other processes have the machine.
 */
public final class NodeCpu {
  private static final Pattern COMPILER = Pattern.compile("C[12] CompilerThre");
  private static final Pattern COLLECTOR = Pattern.compile("VM Thread|GC Thread|G1 ");
  private static final int MILLIS_PER_TICK = 10;

  /** Among the fields after the name; the time in the kernel follows. */
  private static final int USER_TIME_FIELD = 11;

  /** Milliseconds of the garbage collector, and of the node's own threads. */
  public record Times(long working, long collecting) {
    public static final Times NONE = new Times(0, 0);

    public Times since(Times before) {
      return new Times(working - before.working, collecting - before.collecting);
    }

    public long total() {
      return working + collecting;
    }
  }

  private final Path process;
  private final List<Path> compilers;
  private final List<Path> collectors;

  public NodeCpu(long pid) throws IOException {
    process = Path.of("/proc", Long.toString(pid));
    compilers = threads(COMPILER);
    collectors = threads(COLLECTOR);
  }

  /** Makes the JVM start its own threads at once and keep them, as measuring needs it. */
  public static SetShape withSteadyThreads(SetShape shape) {
    return shape
        .withJvmFlag("-XX:-UseDynamicNumberOfCompilerThreads")
        .withJvmFlag("-XX:-UseDynamicNumberOfGCThreads");
  }

  private List<Path> threads(Pattern name) throws IOException {
    try (Stream<Path> all = Files.list(process.resolve("task"))) {
      return all.filter(thread -> name.matcher(nameOf(thread)).lookingAt()).toList();
    }
  }

  private static String nameOf(Path thread) {
    try {
      return Files.readString(thread.resolve("comm"));
    } catch (IOException ended) {
      return "";
    }
  }

  public Times now() {
    long collecting = collectors.stream().mapToLong(NodeCpu::millis).sum();
    long compiling = compilers.stream().mapToLong(NodeCpu::millis).sum();
    return new Times(millis(process) - compiling - collecting, collecting);
  }

  private static long millis(Path task) {
    try {
      String line = Files.readString(task.resolve("stat"));
      String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
      return MILLIS_PER_TICK
          * (Long.parseLong(fields[USER_TIME_FIELD]) + Long.parseLong(fields[USER_TIME_FIELD + 1]));
    } catch (IOException ended) {
      throw new UncheckedIOException(ended);
    }
  }
}
