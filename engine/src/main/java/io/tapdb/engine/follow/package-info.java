// SPDX-License-Identifier: Apache-2.0
/**
 * The target's side of a link: turns what the origin has sent ({@link
 * io.tapdb.engine.follow.OriginBatch}) into writes. Start with {@link
 * io.tapdb.engine.follow.FollowOrigin}.
 *
 * <p>The origin's changes are input from outside: whatever does not fit the target's data fails a
 * task, and never ends the node.
 */
package io.tapdb.engine.follow;
