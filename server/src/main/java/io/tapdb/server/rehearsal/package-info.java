// SPDX-License-Identifier: Apache-2.0
/**
 * Lets the JVM of a secondary compile the code of a primary before an election needs it.
 *
 * <p>{@link io.tapdb.server.rehearsal.Rehearsal} is the thread that does so, whenever its {@code
 * Cue} allows. It starts an {@code Understudy}, a primary of its own that is thrown away, and plays
 * a {@code Script} of usual requests to it through {@code ScriptClient}s.
 */
package io.tapdb.server.rehearsal;
