// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A validated sort pattern such as {@code {a: 1, "b.c": -1}}. Immutable. */
public final class SortPattern {
  private static final int MAX_FIELDS = 32;

  /**
   * One field of the pattern.
   *
   * @param path for metadata its name after a dollar sign, which no index has as a field
   * @param metadata what is sorted by instead of a field, or null
   */
  public record Part(FieldPath path, boolean descending, Metadata metadata) {}

  private final List<Part> parts;
  private final KeyTuples tuples;
  private final Collation collation;
  private final boolean readsMetadata;

  /** Adds computed fields to a document before its key is taken; null if there are none. */
  private final UnaryOperator<Doc> computed;

  private final boolean rearranged;

  private SortPattern(List<Part> parts, Collation collation) {
    this(parts, collation, null, false);
  }

  private SortPattern(
      List<Part> parts, Collation collation, UnaryOperator<Doc> computed, boolean rearranged) {
    this.computed = computed;
    this.rearranged = rearranged;
    this.collation = collation;
    this.parts = List.copyOf(parts);
    List<FieldPath> paths = new ArrayList<>(parts.size());
    boolean anyMetadata = false;
    for (Part part : parts) {
      paths.add(part.path());
      anyMetadata |= part.metadata() != null;
    }
    this.readsMetadata = anyMetadata;
    this.tuples = new KeyTuples(paths);
  }

  /** Parses a pattern that compares strings by their bytes. */
  public static SortPattern parse(Doc pattern) {
    return parse(pattern, Collation.SIMPLE);
  }

  /**
   * Parses a pattern.
   *
   * @param pattern at least one field
   */
  public static SortPattern parse(Doc pattern, Collation collation) {
    List<Part> parts = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    FieldCursor field = pattern.fields();
    while (field.next()) {
      String name = field.name();
      if (!seen.add(name)) {
        throw new TapdbException(
            AnyErrorCode.of(7472500), "$sort key '" + name + "' is given more than once");
      }
      Value order = field.value();
      parts.add(
          order.isDocument() ? byMetadata(order.doc()) : byField(name, isDescending(name, order)));
    }
    if (parts.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.SORT_WITHOUT_FIELDS, "$sort stage must have at least one sort key");
    }
    if (parts.size() > MAX_FIELDS) {
      throw new TapdbException(
          QueryErrorCode.SORT_TOO_MANY_FIELDS,
          "too many compound keys: at most 32 are allowed in a sort");
    }
    return new SortPattern(parts, collation);
  }

  /** The same, but it may have no field, so that all documents are equal. */
  public static SortPattern parseOrEmpty(Doc pattern, Collation collation) {
    return pattern.isEmpty() ? new SortPattern(List.of(), collation) : parse(pattern, collation);
  }

  /** The same pattern for a sort that does not run where it was written in its pipeline. */
  public SortPattern rearranged() {
    return new SortPattern(parts, collation, computed, true);
  }

  public boolean isRearranged() {
    return rearranged;
  }

  private static Part byField(String name, boolean descending) {
    return new Part(QueryPaths.parse(name), descending, null);
  }

  /** The greatest values come first. */
  private static Part byMetadata(Doc order) {
    if (!"$meta".equals(order.firstName())) {
      throw new TapdbException(
          QueryErrorCode.SORT_BY_META,
          "$meta is the only expression supported by $sort, not " + order);
    }
    if (order.size() > 1) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE, "Cannot have additional keys in a $meta sort specification");
    }
    Value name = order.get("$meta");
    Metadata kind = name.isString() ? Metadata.named(name.string()) : null;
    if (kind == null || !kind.isSortable()) {
      throw new TapdbException(QueryErrorCode.SORT_META_ILLEGAL, "Illegal $meta sort: " + order);
    }
    return new Part(FieldPath.of("$" + kind.keyword()), true, kind);
  }

  private static boolean isDescending(String name, Value direction) {
    if (!direction.isNumber()) {
      throw new TapdbException(
          QueryErrorCode.SORT_EXPRESSION,
          "Illegal key in $sort specification: " + name + ": " + direction);
    }
    long sign = Numbers.toOption(direction);
    if (Math.abs(sign) != 1) {
      throw new TapdbException(
          QueryErrorCode.SORT_DIRECTION,
          "$sort key ordering must be 1 (for ascending) or -1 (for descending), not "
              + direction
              + " as for '"
              + name
              + "'");
    }
    return sign < 0;
  }

  /** The order that documents would have after a change. */
  public SortPattern after(UnaryOperator<Doc> change) {
    return new SortPattern(parts, collation, change, rearranged);
  }

  /** Whether it was made by {@link #after}. */
  public boolean isComputed() {
    return computed != null;
  }

  public List<Part> parts() {
    return parts;
  }

  /**
   * The sort key of a document: keys are compared as unsigned bytes. For an array, the least
   * element counts in an ascending sort and the greatest in a descending one.
   */
  public byte[] keyOf(Doc document) {
    Value[] values = smallestOf(document);
    KeyWriter writer = new KeyWriter();
    for (int i = 0; i < values.length; i++) {
      collation.write(writer, values[i], parts.get(i).descending());
    }
    return writer.end().toByteArray();
  }

  /** The values by which a document is sorted, as an array. */
  public Value valuesOf(Doc document) {
    return Value.arrayOf(Arrays.asList(smallestOf(document)));
  }

  private Value[] smallestOf(Doc document) {
    Smallest smallest = new Smallest();
    tuplesOf(computed == null ? document : computed.apply(document), smallest);
    return smallest.min;
  }

  /**
   * A test, much cheaper than {@link #keyOf}, that holds only for documents that sort after this
   * one. It looks at the first field alone, and only at numbers and dates.
   */
  Predicate<Doc> certainlyAfter(Doc document) {
    Part first = parts.getFirst();
    if (readsMetadata || isComputed() || first.path().size() > 1) {
      return any -> false;
    }
    String name = first.path().part(0);
    Value bound = document.get(name).detached();
    if (!bound.isNumber() && bound.type() != BsonTypes.DATE) {
      return any -> false;
    }
    return other -> {
      // with more parts, a document may have parallel arrays, which is an error
      Value value = parts.size() > 2 ? unlessNested(other, name) : other.get(name);
      int order = value.type() == bound.type() ? BsonOrder.compare(value, bound) : 0;
      return first.descending() ? order < 0 : order > 0;
    };
  }

  /** The value of a field; missing if a path of this pattern may lead to an array. */
  private Value unlessNested(Doc document, String name) {
    Value value = Value.MISSING;
    FieldCursor field = document.fields();
    while (field.next()) {
      boolean nested = field.type() == BsonTypes.ARRAY || field.type() == BsonTypes.DOCUMENT;
      if (nested && startsAPath(field)) {
        return Value.MISSING;
      }
      if (value.isMissing() && field.nameIs(name)) {
        value = field.value();
      }
    }
    return value;
  }

  private boolean startsAPath(FieldCursor field) {
    for (Part part : parts) {
      if (field.nameIs(part.path().first())) {
        return true;
      }
    }
    return false;
  }

  Collation collation() {
    return collation;
  }

  /** Whether a part is metadata instead of a field. */
  public boolean readsMetadata() {
    return readsMetadata;
  }

  private void tuplesOf(Doc document, KeyTuples.Receiver receiver) {
    if (!readsMetadata) {
      tuples.of(document, receiver);
      return;
    }
    tuples.of(
        document,
        values -> {
          for (int i = 0; i < values.length; i++) {
            Metadata kind = parts.get(i).metadata();
            values[i] = kind == null ? values[i] : kind.of(document);
          }
          receiver.tuple(values);
        });
  }

  /**
   * Finds the first of the least tuples. A value outside the array is the same object in all of
   * them and is never encoded here, so a long one does not multiply with the elements.
   */
  private final class Smallest implements KeyTuples.Receiver {
    private Value[] min;

    /** Of the values of {@link #min}, as far as they were needed. */
    private byte[][] keys;

    private KeyWriter writer;

    @Override
    public void tuple(Value[] values) {
      if (min == null) {
        min = values.clone();
        return;
      }
      if (keys == null) {
        keys = new byte[values.length][];
        writer = new KeyWriter();
      }
      for (int i = 0; i < values.length; i++) {
        if (values[i] == min[i]) {
          continue;
        }
        keys[i] = keys[i] == null ? key(i, min[i]) : keys[i];
        byte[] key = key(i, values[i]);
        int order = Arrays.compareUnsigned(key, keys[i]);
        if (order < 0) {
          System.arraycopy(values, 0, min, 0, values.length);
          keys[i] = key;
          Arrays.fill(keys, i + 1, keys.length, null);
        }
        if (order != 0) {
          return;
        }
      }
    }

    private byte[] key(int part, Value value) {
      collation.write(writer.reset(), value, parts.get(part).descending());
      return writer.toByteArray();
    }
  }

  /** The pattern as a document, with directions 1 and -1. */
  public Doc describe() {
    DocWriter writer = new DocWriter();
    for (Part part : parts) {
      if (part.metadata() == null) {
        writer.put(part.path().text(), part.descending() ? -1 : 1);
      } else {
        writer.open(part.path().text()).put("$meta", part.metadata().keyword()).close();
      }
    }
    return writer.build();
  }

  @Override
  public String toString() {
    return describe().toString();
  }
}
