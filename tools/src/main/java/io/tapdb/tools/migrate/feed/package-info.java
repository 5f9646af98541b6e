// SPDX-License-Identifier: Apache-2.0
/**
 * The changes of the origin, in order and in whole transactions. {@link
 * io.tapdb.tools.migrate.feed.Feed} reads them from MongoDB's oplog or from a change stream.
 */
package io.tapdb.tools.migrate.feed;
