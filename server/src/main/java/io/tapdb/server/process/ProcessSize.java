// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Asks the system how much memory this process has: Linux by a file, others by {@code ps}. */
final class ProcessSize {
  static final ProcessSize OWN = new ProcessSize(Path.of("/proc/self/status"));

  /** Starting a program takes milliseconds, so its answer is used for so long. */
  private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The sizes in bytes; all are 0 if the system does not tell.
   *
   * @param anonymous what is resident without mapped files; with them if only {@code ps} tells
   */
  record Bytes(long resident, long anonymous, long virtual) {}

  private final Path status;
  private Bytes listed;
  private long listedAt;

  ProcessSize(Path status) {
    this.status = status;
  }

  Bytes measure() {
    try {
      List<String> lines = Files.readAllLines(status);
      return new Bytes(
          sum(lines, "VmRSS"), sum(lines, "RssAnon", "RssShmem"), sum(lines, "VmSize"));
    } catch (IOException notLinux) {
      return recentlyListed();
    }
  }

  private static long sum(List<String> lines, String... figures) {
    return lines.stream()
        .filter(line -> List.of(figures).contains(line.split(":", 2)[0]))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
        .sum();
  }

  private synchronized Bytes recentlyListed() {
    if (listed == null || System.nanoTime() - listedAt > KEPT_NANOS) {
      listed = list();
      listedAt = System.nanoTime();
    }
    return listed;
  }

  private static Bytes list() {
    String pid = Long.toString(ProcessHandle.current().pid());
    ProcessBuilder ps =
        new ProcessBuilder("/bin/ps", "-o", "rss=", "-o", "vsz=", "-p", pid)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream out = ps.start().getInputStream()) {
      String line = new String(out.readAllBytes(), StandardCharsets.US_ASCII).strip();
      if (line.matches("\\d{1,15}\\s+\\d{1,15}")) {
        String[] kibibytes = line.split("\\s+", 2);
        long resident = Long.parseLong(kibibytes[0]) << 10;
        return new Bytes(resident, resident, Long.parseLong(kibibytes[1]) << 10);
      }
    } catch (IOException noSuchProgram) {
      // the sizes stay unknown
    }
    return new Bytes(0, 0, 0);
  }
}
