// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What one member knows of the costs of queries and the uses of indexes.
 *
 * @param sinceMillis when it began to count the uses
 * @param shapesSinceMillis from when on the listing counts executions; 0 if the member is too old
 *     to say
 * @param shapes its costliest shapes, and the first of the listing
 * @param used the indexes that it has used, each by its {@link #id}
 * @param hinted those of them that a hint has named
 * @param hasAllShapes whether its parameters let all executions count
 * @param hasAllUses false if it has used more indexes than it can remember
 */
record MemberCosts(
    long sinceMillis,
    long shapesSinceMillis,
    List<ShapeCost> shapes,
    Set<Long> used,
    Set<Long> hinted,
    boolean hasAllShapes,
    boolean hasAllUses) {

  /** So many of the costliest shapes are taken, and as many of those with costly searches. */
  static final int MAX_SHAPES = 200;

  /** Identifies an index on all members. Should two ids collide, an unused one counts as used. */
  static long id(CollectionEntry collection, IndexEntry index) {
    return collection.uuid().getLeastSignificantBits() ^ index.name().hashCode();
  }

  DocWriter encode() {
    DocWriter reply =
        new DocWriter(4096)
            .putDate("since", sinceMillis)
            .putDate("shapesSince", shapesSinceMillis)
            .put("hasAllShapes", hasAllShapes)
            .put("hasAllUses", hasAllUses)
            .openArray("shapes");
    shapes.forEach(shape -> reply.add(shape.encode()));
    reply.close().openArray("used");
    used.forEach(id -> reply.add(Value.of(id.longValue())));
    reply.close().openArray("hinted");
    hinted.forEach(id -> reply.add(Value.of(id.longValue())));
    return reply.close();
  }

  static MemberCosts decode(Doc reply, Listing listing) {
    return new MemberCosts(
        reply.get("since").int64(),
        reply.has("shapesSince") ? reply.get("shapesSince").int64() : 0,
        reply.get("shapes").doc().values(row -> ShapeCost.decode(row.doc(), listing)),
        new HashSet<>(reply.get("used").doc().values(Value::int64)),
        new HashSet<>(reply.get("hinted").doc().values(Value::int64)),
        reply.get("hasAllShapes").bool(),
        reply.get("hasAllUses").bool());
  }
}
