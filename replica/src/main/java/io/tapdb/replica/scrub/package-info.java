// SPDX-License-Identifier: Apache-2.0
/**
 * The search for damage in the files of a running node: slow passes over its small files, its oplog
 * and its stores, and a second reading of each file that has failed a read.
 *
 * <p>Start at {@link io.tapdb.replica.scrub.Scrubber}.
 */
package io.tapdb.replica.scrub;
