// SPDX-License-Identifier: Apache-2.0
/**
 * The streams that carry commands to a server and replies back.
 *
 * <p>{@link io.tapdb.driver.internal.wire.ServerLink} is the connection to a server: a gRPC channel
 * with a few {@code SessionStream}s; a {@code HostResolver} looks up its address. A stream accepts
 * calls from any thread and has one {@code SessionLeg}, a gRPC call, at a time, whose {@code
 * CallTable} matches replies to calls, and which starts with a {@code LegLogin} if the client has
 * credentials. A {@link io.tapdb.driver.internal.wire.PendingCall} is a running command and the
 * future with its result, for which a thread can block with {@link
 * io.tapdb.driver.internal.wire.Await}. It is sent as a {@code SentMessage} and answered by a
 * {@link io.tapdb.driver.internal.wire.Reply}, both in encoded form.
 *
 * <p>When a stream breaks, the {@link io.tapdb.driver.internal.wire.LinkListener} decides what
 * happens to the calls that were running and to those not sent yet. A link can also be interrupted,
 * which ends the calls on a server that does not answer.
 */
package io.tapdb.driver.internal.wire;
