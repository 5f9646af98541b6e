// SPDX-License-Identifier: Apache-2.0
/**
 * How requests wait for data without polling and without occupying a thread: {@link
 * io.tapdb.replica.changestream.WaitingRequests} holds them until a {@link
 * io.tapdb.replica.changestream.Signal} comes.
 */
package io.tapdb.replica.changestream;
