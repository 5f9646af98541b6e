// SPDX-License-Identifier: Apache-2.0
/**
 * Compares TapDB's answers with those of a real MongoDB. {@code Search} draws scripts of commands
 * from seeds, {@code Comparison} plays them on both servers, {@code Surroundings} adds what stands
 * around a result, {@code Answers} decides what counts in a reply, {@code Tolerance} lists what may
 * differ, and {@code Shrinker} cuts the rest down to a few lines. Start at {@code
 * DifferentialTest}.
 */
package io.tapdb.acceptance.differential;
