// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.UUID;

/**
 * One link in the options of its target: the {@code mirror}, or an entry of {@code sources}.
 *
 * @param kind {@link LinkKind#MIRROR} or {@link LinkKind#SOURCE}
 * @param target the name of the collection that it writes
 * @param targetUuid its UUID
 * @param from the collection that it reads
 * @param filter which documents it carries; empty for all
 * @param start missing for all documents, a date, {@code {after: RECORD_ID}} or {@code "now"}
 * @param replace whether a document of this source replaces one with the same {@code _id}
 * @param tagsIds whether the target's {@code _id} is {@code {o: origin, k: _id, n: record id}}
 * @param author the user who defined it, as the node has written that; missing for none
 */
public record CollectionLink(
    LinkKind kind,
    Namespace target,
    UUID targetUuid,
    OriginName from,
    Doc filter,
    Value start,
    boolean replace,
    boolean tagsIds,
    Value author) {

  private static final String OF_MIRROR = "mirror:";
  private static final String OF_SOURCE = "source:";

  /**
   * The id of its row. It depends on all that decides which documents the target gets, so a link
   * begins again when that changes, and keeps its position when {@code replace}, the options of the
   * URI or the hosts of a mirror do.
   */
  public LinkId id() {
    String name = targetUuid + "/" + (kind == LinkKind.MIRROR ? from.path() : from.address());
    if (!filter.isEmpty() || !start.isMissing() || tagsIds) {
      Doc choice = new DocWriter().put("f", filter).put("s", start).put("t", tagsIds).build();
      name += "#" + UUID.nameUUIDFromBytes(choice.toByteArray());
    }
    return new LinkId((kind == LinkKind.MIRROR ? OF_MIRROR : OF_SOURCE) + name, target.isLocal());
  }

  /** Whether it was replicated from a cluster in which it has an author. */
  public boolean hasForeignAuthor() {
    return author.sameBytes(LinkOptions.FOREIGN_AUTHOR);
  }

  /** Whether its start is a record id that a user has named, rather than a moment. */
  public boolean startsAtRecordId() {
    return start.isDocument() && !start.doc().has("now");
  }

  /** The UUID of the target in the name of such a link; null for any other name. */
  public static UUID targetOf(String name) {
    boolean declared = name.startsWith(OF_MIRROR) || name.startsWith(OF_SOURCE);
    return declared
        ? UUID.fromString(name.substring(name.indexOf(':') + 1, name.indexOf('/')))
        : null;
  }
}
