// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.state;

import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.data.Range;
import java.util.List;

/**
 * A collection or view that a move has made at the target, and how far it is filled.
 *
 * @param key that of its {@link CollectionDefinition} at the origin
 * @param targetKey the same at the target; its name while it is being created
 * @param rest the ranges that are left; null until it is divided
 * @param readAt nothing was read of it after this timestamp of the origin
 * @param size in bytes at the origin, when it was found
 */
public record Copy(
    String key,
    String targetKey,
    List<Range> rest,
    long readAt,
    long size,
    long bytes,
    long documents) {
  static Copy of(Doc stored) {
    List<Range> rest =
        stored.has("rest") ? elements(stored, "rest", each -> Range.of(each.doc())) : null;
    return new Copy(
        text(stored, "key"),
        text(stored, "targetKey"),
        rest,
        number(stored, "readAt"),
        number(stored, "size"),
        number(stored, "bytes"),
        number(stored, "documents"));
  }

  Doc toDoc() {
    return doc(
        "key",
        key,
        "targetKey",
        targetKey,
        "rest",
        rest == null ? null : rest.stream().map(Range::toDoc).toList(),
        "readAt",
        Value.timestamp(readAt),
        "size",
        size,
        "bytes",
        bytes,
        "documents",
        documents);
  }

  public String database() {
    return key.split("[./]", 2)[0];
  }

  /** Whether the target has the origin's documents exactly as of that position. */
  public boolean isSettled(long position) {
    return rest != null && rest.isEmpty() && !isAfter(readAt, position);
  }

  /** The same collection in the move back, where nothing is left to copy. */
  public Copy reversed() {
    return new Copy(targetKey, key, List.of(), 0, 0, 0, 0);
  }
}
