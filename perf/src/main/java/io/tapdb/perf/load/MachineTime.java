// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The idle time of the machine since its start, as reported by Linux.
 *
 * @param idle idle time of all processors
 * @param stolen time that a hypervisor gave to other machines
 * @param all total time of all processors
 */
public record MachineTime(long idle, long stolen, long all) {
  private static final Path STAT = Path.of("/proc/stat");
  private static final int IDLE = 4;
  private static final int WAITING = 5;
  private static final int STOLEN = 8;

  /** The current values. */
  public static MachineTime now() throws IOException {
    try (var lines = Files.lines(STAT)) {
      return parse(lines.findFirst().orElseThrow(() -> new IOException(STAT + " is empty")));
    }
  }

  /** Parses the line that starts with {@code cpu}. */
  static MachineTime parse(String line) {
    String[] words = line.split(" +");
    long all = 0;
    for (int i = 1; i <= STOLEN; i++) {
      all += Long.parseLong(words[i]);
    }
    return new MachineTime(
        Long.parseLong(words[IDLE]) + Long.parseLong(words[WAITING]),
        Long.parseLong(words[STOLEN]),
        all);
  }

  /** The stolen fraction since then, from 0 to 1. */
  public double stolenShareSince(MachineTime before) {
    return all == before.all ? 0 : (stolen - before.stolen) / (double) (all - before.all);
  }

  /** The idle fraction since then, from 0 to 1. */
  public double idleShareSince(MachineTime before) {
    return all == before.all ? 0 : (idle - before.idle) / (double) (all - before.all);
  }
}
