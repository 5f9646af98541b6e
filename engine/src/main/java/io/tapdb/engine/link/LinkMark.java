// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/**
 * The field {@code from} of a log entry that a link has written: {@code {v: 1, l: NAME, set: {…}}}
 * with the fields of the link's row that change with this entry, or {@code {v: 1, l: NAME}} if the
 * entry removes the row.
 *
 * @param link the name of the link
 * @param set the changed fields, or null if the row is removed
 */
public record LinkMark(String link, Doc set) {
  /** The name of the field in a log entry. */
  public static final String FIELD = "from";

  /** The version of marks and rows. A later one has to wait for its feature level. */
  public static final int VERSION = 1;

  /**
   * The mark that changes a row.
   *
   * @param before null if there is no row
   */
  public static LinkMark between(LinkRow before, LinkRow after) {
    Doc old = before == null ? Doc.EMPTY : before.encode();
    DocWriter changed = new DocWriter(256);
    FieldCursor field = after.encode().fields();
    while (field.next()) {
      if (!field.value().sameBytes(old.get(field.name()))) {
        changed.copy(field);
      }
    }
    return new LinkMark(after.id().name(), changed.build());
  }

  /** The mark that removes a row. */
  public static LinkMark removing(LinkId id) {
    return new LinkMark(id.name(), null);
  }

  /** Whether the row stays as it is. */
  public boolean changesNothing() {
    return set != null && set.isEmpty();
  }

  /** The value of the field in a log entry. */
  public Doc encode() {
    return new DocWriter(256)
        .put("v", VERSION)
        .put("l", link)
        .put("set", set == null ? Value.MISSING : Value.of(set))
        .build();
  }

  /** Reads what {@link #encode} has written. */
  public static LinkMark decode(Doc mark) {
    if (mark.get("v").int32() != VERSION) {
      throw new IllegalStateException("the log holds a link's mark of an unknown version: " + mark);
    }
    Value set = mark.get("set");
    return new LinkMark(mark.get("l").string(), set.isMissing() ? null : set.doc());
  }

  /** The stored row after this mark, or null for none; {@code row} is null if there was none. */
  byte[] applyTo(byte[] row) {
    if (set == null || row == null) {
      return set == null ? null : set.toByteArray();
    }
    DocWriter merged = new DocWriter(row.length + set.length());
    FieldCursor field = new Doc(row).fields();
    while (field.next()) {
      Value changed = set.get(field.name());
      merged.put(field, changed.isMissing() ? field.value() : changed);
    }
    return merged.build().toByteArray();
  }
}
