// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkKind;
import java.util.UUID;

/**
 * Where and how a link writes.
 *
 * @param id its row
 * @param kind what it carries
 * @param collection the UUID of the target; null for {@link LinkKind#CLUSTER}
 * @param declared whether it exists only while the options of the target name it
 * @param replace for a source: whether its documents replace those with the same {@code _id}
 * @param tag for a source that tags ids: the name of the origin in them; otherwise null
 * @param hooks what the code that runs the link adds
 */
public record LinkTarget(
    LinkId id,
    LinkKind kind,
    UUID collection,
    boolean declared,
    boolean replace,
    String tag,
    FollowHooks hooks) {

  /** A mirror or a source in the options of a collection. */
  public static LinkTarget of(CollectionLink link) {
    String tag = link.tagsIds() ? link.from().address() : null;
    return new LinkTarget(
        link.id(), link.kind(), link.targetUuid(), true, link.replace(), tag, FollowHooks.NONE);
  }

  /** A clone into a new collection that nothing else writes. */
  public static LinkTarget clone(LinkId id, UUID collection) {
    return new LinkTarget(id, LinkKind.CLONE, collection, false, false, null, FollowHooks.NONE);
  }

  /** A clone into any collection, which replaces documents with the same {@code _id}. */
  public static LinkTarget upsert(LinkId id, UUID collection) {
    return new LinkTarget(id, LinkKind.SOURCE, collection, false, true, null, FollowHooks.NONE);
  }

  /** Replication of whole databases. */
  public static LinkTarget cluster(LinkId id, FollowHooks hooks) {
    return new LinkTarget(id, LinkKind.CLUSTER, null, false, false, null, hooks);
  }

  public LinkTarget withHooks(FollowHooks other) {
    return new LinkTarget(id, kind, collection, declared, replace, tag, other);
  }
}
