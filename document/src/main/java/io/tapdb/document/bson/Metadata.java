// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
  RAND_VAL("randVal"),
  SEARCH_SCORE("searchScore"),
  SEARCH_SCORE_DETAILS("searchScoreDetails"),
  SEARCH_HIGHLIGHTS("searchHighlights"),
  SEARCH_SEQUENCE_TOKEN("searchSequenceToken"),
  SEARCH_ROOT_DOCUMENT_ID("searchRootDocumentId"),
  VECTOR_SEARCH_SCORE("vectorSearchScore"),

  /** Unless a stage has set it, the score of whichever search has found the row. */
  SCORE("score", SEARCH_SCORE, VECTOR_SEARCH_SCORE, TEXT_SCORE),

  /** Unless a stage has set them, the details of a search. */
  SCORE_DETAILS("scoreDetails", SEARCH_SCORE_DETAILS);

  /** Where a document has the type of its first field, a packed row has this, which is no type. */
  private static final byte PACKED = 0x7E;

  private static final int PACKED_HEADER = Integer.BYTES + 1;

  /** What an entry of the map and its value take besides the bytes of the value. */
  private static final int ENTRY_BYTES = 96;

  private final String keyword;

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<Metadata> standsFor;

  Metadata(String keyword, Metadata... standsFor) {
    this.keyword = keyword;
    this.standsFor = List.of(standsFor);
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
    if (!(row instanceof AnnotatedDoc annotated)) {
      return Value.MISSING;
    }
    Value value = annotated.metadata().get(this);
    for (int i = 0; value == null && i < standsFor.size(); i++) {
      value = annotated.metadata().get(standsFor.get(i));
    }
    return value == null ? Value.MISSING : value;
  }

  /** Whether rows that were given these kinds have this one. */
  public boolean isGivenBy(Set<Metadata> given) {
    return given.contains(this) || standsFor.stream().anyMatch(given::contains);
  }

  /** Whether a reader of these kinds sees this one, by its own name or as a score. */
  public boolean isReadBy(Set<Metadata> read) {
    return read.contains(this)
        || (read.contains(SCORE) && SCORE.standsFor.contains(this))
        || (read.contains(SCORE_DETAILS) && SCORE_DETAILS.standsFor.contains(this));
  }

  /** Whether a sort can order rows by it. */
  public boolean isSortable() {
    return this == GEO_NEAR_DISTANCE || this == RAND_VAL || isReadBy(Set.of(SCORE));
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
    byte[] bytes = LargeBuffers.allocate(PACKED_HEADER + row.length() + values.length());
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

  /** The memory of the metadata of a row, for a stage that keeps rows. */
  public static long bytesOn(Doc row) {
    long bytes = 0;
    if (row instanceof AnnotatedDoc annotated) {
      for (Value value : annotated.metadata().values()) {
        bytes += ENTRY_BYTES + value.length();
      }
    }
    return bytes;
  }

  /** Whether a row has any metadata. */
  public static boolean isOn(Doc row) {
    return row instanceof AnnotatedDoc;
  }
}
