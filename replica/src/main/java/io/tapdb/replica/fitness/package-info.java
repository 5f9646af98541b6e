// SPDX-License-Identifier: Apache-2.0
/**
 * Decides whether a member is fit, and whether its set can spare it. Elections, routing, readiness,
 * healing, {@code resync} and health all follow that decision. Everything here is pure. Start
 * reading at {@link io.tapdb.replica.fitness.Fitness}.
 */
package io.tapdb.replica.fitness;
