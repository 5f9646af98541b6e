// SPDX-License-Identifier: Apache-2.0
/**
 * SCRAM (RFC 5802) without I/O: the credentials that are stored for a password, the server's side
 * of an exchange ({@link io.tapdb.replica.auth.scram.ScramExchange}), and the client's side ({@link
 * io.tapdb.replica.auth.scram.SaslConversation}), by which links and tools log in, and members to
 * each other ({@link io.tapdb.replica.auth.scram.MemberLogin}).
 */
package io.tapdb.replica.auth.scram;
