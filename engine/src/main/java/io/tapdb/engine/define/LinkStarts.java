// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.OriginName;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Replaces {@code start: "now"} of links inside the set by the origin's last record id, so that
 * "now" is the moment of the command and not the later one at which the link first runs. It becomes
 * {@code {after: N, now: true}}, and stays so when a later command repeats it.
 */
public final class LinkStarts {
  private static final Value NOW = Value.of("now");

  private final String database;
  private final List<CollectionLink> present;
  private final ToLongFunction<Namespace> lastRecordId;

  private LinkStarts(
      String database, List<CollectionLink> present, ToLongFunction<Namespace> lastRecordId) {
    this.present = present;
    this.database = database;
    this.lastRecordId = lastRecordId;
  }

  /** The options of {@code create} or {@code collMod} with it replaced; they are not validated. */
  public static Doc fixed(
      Namespace target, Catalog catalog, Doc options, ToLongFunction<Namespace> lastRecordId) {
    if (!LinkOptions.areIn(options)) {
      return options;
    }
    CollectionEntry existing = catalog.find(target);
    List<CollectionLink> present = existing == null ? List.of() : LinkOptions.of(existing);
    LinkStarts starts = new LinkStarts(target.database(), present, lastRecordId);
    return LinkOptions.withEach(options, starts::of);
  }

  private Value of(Value link) {
    if (!link.isDocument()
        || !link.doc().get("start").sameBytes(NOW)
        || !link.doc().get("from").isString()) {
      return link;
    }
    OriginName from = OriginName.parse(link.doc().get("from").string(), database);
    if (from.isRemote()) {
      return link;
    }
    Doc start = new DocWriter().put("start", now(from)).build();
    return Value.of(CollectionOptions.merged(link.doc(), start));
  }

  private Doc now(OriginName from) {
    for (CollectionLink link : present) {
      if (link.from().isSame(from) && link.start().isDocument() && link.start().doc().has("now")) {
        return link.start().doc();
      }
    }
    return new DocWriter()
        .put("after", lastRecordId.applyAsLong(from.namespace()))
        .put("now", true)
        .build();
  }
}
