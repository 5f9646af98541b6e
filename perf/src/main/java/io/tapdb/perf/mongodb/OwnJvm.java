// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;

/** The JVM of the benchmark, as far as it disturbs the latencies that it measures. */
final class OwnJvm {
  private OwnJvm() {}

  /** The sum of the collector's pauses so far. */
  static long pausedMillis() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .sum();
  }

  /** Turns off the optimising compiler for good, which would take half a core for a minute. */
  static void stopOptimising() throws IOException {
    Path directives = Files.createTempFile("tapdb-directives", ".json");
    try {
      Files.writeString(directives, "[{match: \"*.*\", c2: {Exclude: true}}]");
      ManagementFactory.getPlatformMBeanServer()
          .invoke(
              new ObjectName("com.sun.management:type=DiagnosticCommand"),
              "compilerDirectivesAdd",
              new Object[] {new String[] {directives.toString()}},
              new String[] {String[].class.getName()});
    } catch (JMException refused) {
      throw new IOException(refused);
    } finally {
      Files.delete(directives);
    }
  }
}
