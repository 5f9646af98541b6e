// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * What the launcher has made of {@code --memoryMB}. Its {@code memory.sh} divides the number,
 * because the JVM needs its part before it starts.
 *
 * @param wanted the value as the launcher found it; null if it found none
 * @param totalMegabytes memory of the whole process, or 0 if none was wanted
 * @param cacheMegabytes the part for the cache or the memory engine's data, or 0
 * @param machineMegabytes what the machine has or its control groups allow, or 0 if none was wanted
 */
public record MemoryPlan(
    String wanted, long totalMegabytes, long cacheMegabytes, long machineMegabytes) {
  private static final Pattern VALUE = Pattern.compile("[1-9][0-9]{0,7}|([1-9][0-9]?|100)%");

  public static MemoryPlan ofProcess() {
    return new MemoryPlan(
        System.getProperty("tapdb.memory.wanted"),
        Long.getLong("tapdb.memory.totalMB", 0),
        Long.getLong("tapdb.memory.cacheMB", 0),
        Long.getLong("tapdb.memory.machineMB", 0));
  }

  /** Whether the system would have to swap, or to end the node, before that has all its memory. */
  public boolean exceedsMachine() {
    return machineMegabytes > 0 && totalMegabytes > machineMegabytes;
  }

  /**
   * The part of this JVM's largest heap that it has to borrow from the cache. Empty if the launcher
   * has not set the collector up to give memory back.
   */
  public static OptionalLong borrowableBytes() {
    Long megabytes = Long.getLong("tapdb.memory.borrowableMB");
    return megabytes == null ? OptionalLong.empty() : OptionalLong.of(megabytes << 20);
  }

  /** The usable size of this JVM's heap, without what it can borrow. */
  public static long baseHeapBytes() {
    Long megabytes = Long.getLong("tapdb.memory.baseMB");
    return megabytes == null
        ? Runtime.getRuntime().maxMemory() - borrowableBytes().orElse(0)
        : megabytes << 20;
  }

  /**
   * Why a node must not start with this plan.
   *
   * @param parsed the value of the option as the node has read it; null if there is none
   */
  public Optional<String> objection(String parsed) {
    if (parsed != null && !VALUE.matcher(parsed).matches()) {
      return Optional.of(
          "--memoryMB takes a number, or a percentage from 1% to 100%, not '" + parsed + "'");
    }
    if (Objects.equals(parsed, wanted)) {
      return Optional.empty();
    }
    return Optional.of(
        "--memoryMB is "
            + Objects.requireNonNullElse(parsed, "not set")
            + ", but the launcher read "
            + Objects.requireNonNullElse(wanted, "none")
            + "; give it on the command line of tapdb start, or with its key on one line of a"
            + " configuration file that is not a pipe");
  }
}
