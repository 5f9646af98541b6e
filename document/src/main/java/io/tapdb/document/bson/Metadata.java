// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.util.EnumMap;
import java.util.Map;

/**
 * What {@code $meta} can tell about a row besides its fields.
 *
 * <p>Metadata is kept next to the bytes of a row, never in them, so it cannot leak into a reply or
 * a collection, and rows without any cost nothing. A stage that makes a new row of an old one calls
 * {@link #carry}; whatever writes rows to disk calls {@link #pack} and {@link #unpack}.
 */
public enum Metadata {
  TEXT_SCORE("textScore"),
  GEO_NEAR_DISTANCE("geoNearDistance"),
  GEO_NEAR_POINT("geoNearPoint"),
  RECORD_ID("recordId"),
  INDEX_KEY("indexKey"),
  SORT_KEY("sortKey"),
  RAND_VAL("randVal");

  /** Where a document has the type of its first field, a packed row has this, which is no type. */
  private static final byte PACKED = 0x7E;

  private static final int PACKED_HEADER = Integer.BYTES + 1;

  private final String keyword;

  Metadata(String keyword) {
    this.keyword = keyword;
  }

  /** The metadata that this argument of {@code $meta} asks for, or null. */
  public static Metadata named(String keyword) {
    for (Metadata each : values()) {
      if (each.keyword.equals(keyword)) {
        return each;
      }
    }
    return null;
  }

  public String keyword() {
    return keyword;
  }

  /** The value for a row, or a missing one. */
  public Value of(Doc row) {
    return row instanceof AnnotatedDoc annotated
        ? annotated.metadata().getOrDefault(this, Value.MISSING)
        : Value.MISSING;
  }

  /** The same row with this value added to its metadata. */
  public Doc attach(Doc row, Value value) {
    Map<Metadata, Value> all = new EnumMap<>(Metadata.class);
    if (row instanceof AnnotatedDoc annotated) {
      all.putAll(annotated.metadata());
    }
    all.put(this, value.detached());
    return new AnnotatedDoc(row, all);
  }

  /** A row with the metadata of the row from which it was made. */
  public static Doc carry(Doc from, Doc to) {
    return from instanceof AnnotatedDoc annotated ? new AnnotatedDoc(to, annotated.metadata()) : to;
  }

  /**
   * The row and its metadata as bytes, good only for {@link #unpack}; like a document, they begin
   * with their length. A row without metadata stays as it is.
   */
  public static Doc pack(Doc row) {
    if (!(row instanceof AnnotatedDoc annotated)) {
      return row;
    }
    DocWriter writer = new DocWriter(64);
    annotated.metadata().forEach((kind, value) -> writer.put(kind.keyword, value));
    Doc values = writer.build();
    byte[] bytes = new byte[PACKED_HEADER + row.length() + values.length()];
    LittleEndian.putInt(bytes, 0, bytes.length);
    bytes[Integer.BYTES] = PACKED;
    System.arraycopy(row.bytes(), row.offset(), bytes, PACKED_HEADER, row.length());
    System.arraycopy(
        values.bytes(), values.offset(), bytes, PACKED_HEADER + row.length(), values.length());
    return new Doc(bytes);
  }

  /** The row that was given to {@link #pack}. */
  public static Doc unpack(Doc packed) {
    if (packed.bytes()[packed.offset() + Integer.BYTES] != PACKED) {
      return packed;
    }
    Doc row = Doc.at(packed.bytes(), packed.offset() + PACKED_HEADER);
    Map<Metadata, Value> all = new EnumMap<>(Metadata.class);
    FieldCursor field = Doc.at(packed.bytes(), row.offset() + row.length()).fields();
    while (field.next()) {
      all.put(named(field.name()), field.value().detached());
    }
    return new AnnotatedDoc(row, all);
  }

  /** Whether a row has any metadata. */
  public static boolean isOn(Doc row) {
    return row instanceof AnnotatedDoc;
  }
}
