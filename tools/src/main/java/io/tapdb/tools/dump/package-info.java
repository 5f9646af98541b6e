// SPDX-License-Identifier: Apache-2.0
/**
 * Restores what {@code mongodump} has written. A {@link io.tapdb.tools.dump.Dump} is a directory or
 * an archive. A {@link io.tapdb.tools.dump.Survey} reads it before anything is changed; then {@link
 * io.tapdb.tools.dump.Loading} brings it into a set, and keeps in a {@link
 * io.tapdb.tools.dump.Shortfall} what is still missing. {@code Contents} decides, without I/O, what
 * the entries of its oplog mean.
 */
package io.tapdb.tools.dump;
