// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

/**
 * The result of one side's turn; what was not measured is NaN.
 *
 * @param cost seconds for each operation, or megabytes
 * @param cpuSeconds of all servers, for each operation
 */
record Sample(double cost, double cpuSeconds, double p99Seconds) {}
