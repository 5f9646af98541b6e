// SPDX-License-Identifier: Apache-2.0
/**
 * Compares TapDB's answers with those of a real MongoDB. {@code Search} draws scripts of commands
 * from seeds, {@code Comparison} plays them on both servers, {@code Surroundings} adds what stands
 * around a result, {@code Answers} decides what counts in a reply, {@code Tolerance} lists what may
 * differ, and {@code Shrinker} cuts the rest down to a few lines. Start at {@code
 * DifferentialTest}.
 *
 * <p>{@code CostsTest} compares the work of both. {@code Shop} makes large collections, {@code
 * Workload} draws indexes and requests for them, {@code CostComparison} judges each request by its
 * {@code Cost} and its {@code Results}, {@code CostTolerance} lists what may cost more, and {@code
 * CostSearch} groups and shrinks the rest.
 */
package io.tapdb.acceptance.differential;
