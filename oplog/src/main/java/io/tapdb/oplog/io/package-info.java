// SPDX-License-Identifier: Apache-2.0
/**
 * The log's real disk and its thread: {@link io.tapdb.oplog.io.FileDisk} keeps segments as files of
 * a directory, {@link io.tapdb.oplog.io.Committer} makes appended entries durable in groups.
 */
package io.tapdb.oplog.io;
