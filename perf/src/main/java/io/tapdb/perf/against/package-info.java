// SPDX-License-Identifier: Apache-2.0

/**
 * The comparison of this build with another one, such as the last release. Start with {@link
 * io.tapdb.perf.against.AgainstBenchmark}.
 */
package io.tapdb.perf.against;
