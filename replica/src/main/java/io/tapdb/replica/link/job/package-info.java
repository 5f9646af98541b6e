// SPDX-License-Identifier: Apache-2.0
/**
 * Clones that run every day at a time. A {@link io.tapdb.replica.link.job.Job} is a document of
 * {@code config.jobs}, its {@link io.tapdb.replica.link.job.Schedule} decides when it is due, and
 * {@link io.tapdb.replica.link.job.Jobs} runs it on the primary.
 */
package io.tapdb.replica.link.job;
