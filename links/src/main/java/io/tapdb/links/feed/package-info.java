// SPDX-License-Identifier: Apache-2.0
/**
 * Feeds: the committed changes and the documents of a collection or of databases, which links and
 * clones pull in rounds. A {@link io.tapdb.links.feed.FeedRequest} names the reader's position, so
 * the origin keeps no state and any member can answer. Start reading at {@code FeedBatchBuilder}
 * for the origin, and at {@link io.tapdb.links.feed.OriginSet} for the reader. On a long line,
 * {@code FilledReply} and {@code ReadAhead} move many rounds at once.
 */
package io.tapdb.links.feed;
