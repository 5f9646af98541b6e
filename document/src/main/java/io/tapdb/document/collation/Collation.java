// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.collation;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The order of BSON values in which strings, also nested ones, are compared by the rules of a
 * language. Field names are always compared by their bytes. Immutable and thread-safe.
 *
 * <p>Whatever compares bytes, such as an index, a sort or a hash table, takes {@link #comparable}
 * values in place of the real ones.
 */
public final class Collation implements Comparator<Value> {
  /** Compares strings by their UTF-8 bytes. */
  public static final Collation SIMPLE =
      new Collation(new DocWriter().put("locale", CollationOptions.SIMPLE).build(), null);

  /**
   * The version of ICU whose sort keys are stored in indexes. It is recorded with every stored
   * collation; keys of different versions cannot be compared.
   */
  public static final String VERSION = "79.1";

  /** The name of the field with a collation in requests, options and index specifications. */
  public static final String FIELD = "collation";

  private static final int MAX_CACHED = 256;
  private static final int MAX_COMPARABLE_BYTES = 48 << 20;
  private static final Map<CollationOptions, Collation> CACHE = new ConcurrentHashMap<>();

  private final Doc spec;
  private final IcuOrder strings;

  private Collation(Doc spec, IcuOrder strings) {
    this.spec = spec;
    this.strings = strings;
  }

  /** The collation in stored options or a stored index specification. */
  public static Collation in(Doc definition) {
    return of(definition.get(FIELD));
  }

  /**
   * Stored options or a stored index specification as clients get them: with the collation under
   * MongoDB's version and name, since it refuses any other in a dump.
   */
  public static Doc shownIn(Doc definition) {
    Value stored = definition.get(FIELD);
    return stored.isDocument()
        ? DocEdits.with(definition, FIELD, Value.of(CollationOptions.shown(stored.doc())))
        : definition;
  }

  /** The collation with this specification; the simple one if it is missing or empty. */
  public static Collation of(Value spec) {
    return parse(spec, SIMPLE);
  }

  /**
   * The collation with this specification.
   *
   * @param otherwise the result if the specification is missing or empty; may be null
   * @throws TapdbException if the specification is not valid
   */
  public static Collation parse(Value spec, Collation otherwise) {
    if (spec.isNullish() || (spec.isDocument() && spec.doc().isEmpty())) {
      return otherwise;
    }
    CollationOptions options = CollationOptions.parse(spec);
    if (options.isSimple()) {
      return SIMPLE;
    }
    Collation known = CACHE.get(options);
    if (known != null) {
      return known;
    }
    if (CACHE.size() > MAX_CACHED) {
      CACHE.clear();
    }
    return CACHE.computeIfAbsent(options, Collation::create);
  }

  /** Whether {@link #parse} is quick: it need not load ICU or the rules of a language first. */
  public static boolean isLoaded(Value spec) {
    if (!spec.isDocument() || spec.doc().isEmpty()) {
      return true;
    }
    try {
      CollationOptions options = CollationOptions.parse(spec);
      return options.isSimple() || CACHE.containsKey(options);
    } catch (TapdbException invalid) {
      return true;
    }
  }

  private static Collation create(CollationOptions given) {
    IcuOrder order = new IcuOrder(given);
    return new Collation(order.options().describe(), order);
  }

  /**
   * An equal collation that takes any number of combining marks, for the index entries of documents
   * that have been accepted: they must stay deletable, and every member has to apply them.
   */
  public Collation forStored() {
    return isSimple() ? this : new Collation(spec, strings.withoutLimit());
  }

  /** An equal collation for one operation, which can be interrupted at a long string. */
  public Collation metered(WorkMeter meter) {
    return isSimple() ? this : new Collation(spec, strings.metered(meter));
  }

  /** Throws if a value has more combining marks than a collation takes from new documents. */
  public void checkMarks(Value value) {
    if (isSimple() || value.length() <= MarkRuns.SAFE_BYTES) {
      return;
    }
    if (isString(value)) {
      MarkRuns.check(value.string());
    } else if (value.isDocument() || value.isArray()) {
      value.doc().values().forEach(this::checkMarks);
    }
  }

  public boolean isSimple() {
    return strings == null;
  }

  /** The specification with every option and the version, as it is stored. */
  public Doc spec() {
    return spec;
  }

  /** The value of its field in a stored definition: missing for the simple one. */
  public Value stored() {
    return isSimple() ? Value.MISSING : Value.of(spec);
  }

  @Override
  public int compare(Value a, Value b) {
    return BsonOrder.compare(a, b, strings);
  }

  public boolean equal(Value a, Value b) {
    return compare(a, b) == 0;
  }

  /**
   * The value with each string replaced by its sort key, so that {@link BsonOrder} gives the order
   * of this collation. If nothing is replaced, the result is the same object.
   */
  public Value comparable(Value value) {
    return strings == null || !hasString(value) ? value : replaced(value, MAX_COMPARABLE_BYTES);
  }

  private Value replaced(Value value, int room) {
    if (isString(value)) {
      return strings.sortKey(value);
    }
    if (!value.isDocument() && !value.isArray()) {
      return value;
    }
    DocWriter copy = new DocWriter(value.length());
    FieldCursor field = value.doc().fields();
    while (field.next()) {
      copy.put(field, replaced(field.value(), room - copy.size()));
      if (copy.size() > room) {
        throw new TapdbException(
            ErrorCode.EXCEEDED_MEMORY_LIMIT,
            "the collation key of a value is larger than " + (MAX_COMPARABLE_BYTES >> 20) + " MB");
      }
    }
    return Value.of(copy.build()).withType(value.type());
  }

  /** This collation, or the faster simple one if it compares the same with that operand. */
  public Collation forOperand(Value operand) {
    return isSimple() || hasString(operand) ? this : SIMPLE;
  }

  /** Adds a value to a key. A string cannot be read back from the key unless this is simple. */
  public KeyWriter write(KeyWriter key, Value value, boolean descending) {
    Value comparable = comparable(value);
    key.add(comparable, descending);
    return isSimple() || !hasString(value) ? key : key.unreadable();
  }

  /** The key of one ascending value; equal values have equal keys. */
  public byte[] keyOf(Value value) {
    return KeyWriter.keyOf(comparable(value));
  }

  /** Whether the value is or contains a string: only then can a collation affect its order. */
  public static boolean hasString(Value value) {
    if (!value.isDocument() && !value.isArray()) {
      return isString(value);
    }
    FieldCursor field = value.doc().fields();
    while (field.next()) {
      if (hasString(field.value())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isString(Value value) {
    return value.isString() || value.type() == BsonTypes.SYMBOL;
  }

  @Override
  public boolean equals(Object other) {
    return this == other || (other instanceof Collation that && spec.sameBytes(that.spec));
  }

  @Override
  public int hashCode() {
    return strings == null ? 0 : strings.options().hashCode();
  }

  @Override
  public String toString() {
    return spec.toString();
  }
}
