// SPDX-License-Identifier: Apache-2.0
/**
 * How every tool loads documents: {@link io.tapdb.shell.load.Batches} cuts them into commands, and
 * {@link io.tapdb.shell.load.Senders} sends those while the next are read.
 */
package io.tapdb.shell.load;
