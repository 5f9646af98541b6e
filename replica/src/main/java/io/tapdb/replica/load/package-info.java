// SPDX-License-Identifier: Apache-2.0
/**
 * Says why requests are slow. {@link io.tapdb.replica.load.LoadWatch} measures the node and its
 * machine, {@link io.tapdb.replica.load.Slowdown} decides what the bottleneck of the last seconds
 * is, and {@link io.tapdb.replica.load.SlowdownFinding} puts that into words. It is for operators
 * only: no decision of the node depends on it.
 */
@NullMarked
package io.tapdb.replica.load;

import org.jspecify.annotations.NullMarked;
