// SPDX-License-Identifier: Apache-2.0
/**
 * The search for damage in the files of a running node: slow passes over its small files, its oplog
 * and its stores. It only finds and records; it mends nothing.
 *
 * <p>Start at {@link io.tapdb.replica.scrub.Scrubber}.
 */
package io.tapdb.replica.scrub;
