// SPDX-License-Identifier: Apache-2.0
/**
 * Explains what is wrong with a set: {@link io.tapdb.replica.health.Diagnosis} examines the {@link
 * io.tapdb.replica.health.Symptoms} and reports a {@link io.tapdb.replica.health.Finding} for each
 * problem. A {@link io.tapdb.replica.health.HealthReport} joins them with those of the primary.
 */
package io.tapdb.replica.health;
