// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

/** Why requests are slow. */
public enum Bottleneck {
  QUEUE("queue"),
  CPU("cpu"),
  /** Swapping, or pauses of the garbage collector. */
  MEMORY("memory"),
  /** Their own work, which nothing that is known of the machine explains. */
  EXECUTION("execution"),
  DISK("disk"),
  REPLICATION("replication"),
  FLOW_CONTROL("flowControl"),
  CONFLICTS("conflicts");

  private final String shown;

  Bottleneck(String shown) {
    this.shown = shown;
  }

  /** Its name in replies and metrics. */
  public String shown() {
    return shown;
  }
}
