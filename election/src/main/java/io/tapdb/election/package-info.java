// SPDX-License-Identifier: Apache-2.0
/**
 * The voting rule and the majority arithmetic of elections.
 *
 * <p>{@link io.tapdb.election.VoteRules} answers a {@link io.tapdb.election.VoteRequest} for a
 * {@link io.tapdb.election.Voter} with a {@link io.tapdb.election.VoteAnswer}; a granted real vote
 * carries the {@link io.tapdb.election.VoteRecord} that must be durable before the answer is sent.
 * {@link io.tapdb.election.Quorum} says when an election is won and which entries are committed.
 * Both are small pure functions, so that a test can explore every state that three members can
 * reach in a few terms.
 *
 * <p>{@link io.tapdb.election.config} is the configuration of a set, {@link
 * io.tapdb.election.message} the messages between its members. {@link io.tapdb.election.core} is
 * the state machine that applies these rules, and {@link io.tapdb.election.view} has snapshots of
 * its state for status commands. {@link io.tapdb.election.forming} founds and joins a set from a
 * list of members.
 */
package io.tapdb.election;
