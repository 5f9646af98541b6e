// SPDX-License-Identifier: Apache-2.0
/**
 * Read and write concerns.
 *
 * <p>{@link io.tapdb.replica.concern.WriteConcern} is what a request asks for, {@link
 * io.tapdb.replica.concern.ConcernDefaults} supplies the defaults. {@link
 * io.tapdb.replica.concern.ConcernWaiters} holds acknowledgements back until enough members have
 * the write, which {@link io.tapdb.replica.concern.WriteConcernProgress} computes. {@link
 * io.tapdb.replica.concern.ReadConcern} chooses the snapshot that a read sees, and a {@link
 * io.tapdb.replica.concern.LinearizableRead} waits for one of the {@link
 * io.tapdb.replica.concern.LeadershipRounds} before it replies.
 */
package io.tapdb.replica.concern;
