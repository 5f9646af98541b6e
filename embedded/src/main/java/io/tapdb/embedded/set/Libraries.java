// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded.set;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Does for the nodes' own copies of the libraries what the launcher does by flags. */
final class Libraries {
  /** They report each broken connection with a stack trace, and are shared with the program. */
  private static final List<Logger> TALKATIVE =
      Stream.of("NettyServerHandler", "NettyServerTransport.connections")
          .map(name -> Logger.getLogger("io.grpc.netty." + name))
          .toList();

  private static boolean prepared;

  private Libraries() {}

  static synchronized void prepare() {
    if (!prepared) {
      prepared = true;
      // SLF4J would follow the program's system properties to its configuration and log files
      InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
      ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
      TALKATIVE.forEach(Libraries::dropRecordsOfNodes);
      warnOfCompactHeaders();
    }
  }

  private static void dropRecordsOfNodes(Logger logger) {
    Filter ofProgram = logger.getFilter();
    logger.setFilter(
        record -> !GuestThreads.isCurrent() && (ofProgram == null || ofProgram.isLoggable(record)));
  }

  private static void warnOfCompactHeaders() {
    if (Runtime.version().feature() <= 26 && hasCompactHeaders()) {
      System.getLogger("io.tapdb.embedded")
          .log(
              System.Logger.Level.WARNING,
              "With compact object headers this JDK can corrupt documents (JDK-8380060);"
                  + " start it with -XX:-UseCompactObjectHeaders");
    }
  }

  private static boolean hasCompactHeaders() {
    try {
      HotSpotDiagnosticMXBean vm =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return vm != null && vm.getVMOption("UseCompactObjectHeaders").getValue().equals("true");
    } catch (IllegalArgumentException anotherJvm) {
      return false;
    }
  }
}
