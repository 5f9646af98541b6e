// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

/**
 * The result of one side's turn; what was not measured is NaN.
 *
 * @param cost seconds for each operation, or megabytes
 * @param cpuSeconds of all servers, for each operation
 * @param note what is printed below the row, or an empty string
 */
record Sample(double cost, double cpuSeconds, double p99Seconds, String note) {
  Sample(double cost, double cpuSeconds, double p99Seconds) {
    this(cost, cpuSeconds, p99Seconds, "");
  }
}
