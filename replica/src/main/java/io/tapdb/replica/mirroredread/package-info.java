// SPDX-License-Identifier: Apache-2.0
/**
 * Mirrored reads in a running node: {@link io.tapdb.replica.mirroredread.ReadMirror} samples the
 * reads of a primary, {@link io.tapdb.replica.mirroredread.MirroredReadBuilder} builds the command
 * that a secondary runs for each, and {@link io.tapdb.replica.mirroredread.MirroredReadSender}
 * sends it without waiting for the result.
 */
package io.tapdb.replica.mirroredread;
