// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Set;

/**
 * The memory of what is parsed in one {@link ParseContext}. Filters, projections, updates and
 * pipelines become trees many times the size of their BSON, so that is estimated from their
 * elements and charged before they are parsed. Constants that the parser computes are added as they
 * appear.
 *
 * <p>A request pays for the largest of its contexts, since it parses its statements one after the
 * other. Whoever keeps a parsed form beyond that counts its {@link #bytes}.
 */
public final class ParseCost {
  /** The first step is free, and thousands of writes may wait with their parsed forms. */
  private static final int STEP_BYTES = 16 << 10;

  /** A shorter text is not looked at, and is taken for as dense as texts usually are. */
  private static final int SHORT_BYTES = 256;

  private static final int SHORT_FACTOR = 16;

  /** An element of an array: its value, and its interval of index bounds. */
  private static final int ELEMENT_BYTES = 80;

  /** A named field, and each further part of its path: a node of the tree with its operand. */
  private static final int FIELD_BYTES = 320;

  /** The bytes of a field cover a path of this length; a longer one is copied so often. */
  private static final int SHORT_PATH = 32;

  private static final int PATH_FACTOR = 6;

  /** A compiled pattern, and each of its characters or of the words of a text search. */
  private static final int PATTERN_BYTES = 1024;

  private static final int PATTERN_FACTOR = 128;

  /** Computed constants stay as long as the query, and a short text can ask for many large ones. */
  private static final int MAX_CONSTANT_BYTES = 8 << 20;

  private static final Set<String> PATTERNS =
      Set.of("$regex", "regex", "pattern", "patternProperties", "$search");

  /** The operators that take a list of values, whose documents stay as they are. */
  private static final Set<String> LISTS = Set.of("$in", "$nin", "$each");

  /** In an expression, such a document is copied as a constant. */
  private static final int LISTED_FACTOR = 4;

  /** The operators of updates that store their operands as they are. */
  private static final Set<String> STORING = Set.of("$set", "$setOnInsert", "$min", "$max");

  private final Operation operation;
  private long bytes;
  private long constantBytes;

  ParseCost(Operation operation) {
    this.operation = operation;
  }

  public long bytes() {
    return bytes;
  }

  /**
   * Counts more memory.
   *
   * @throws io.tapdb.document.TapdbException if the request has no room for it
   */
  public void add(long more) {
    long sum = bytes + more;
    if (sum >= STEP_BYTES) {
      operation.memory().growReusable(sum - sum % STEP_BYTES, "the parsed form of the request");
      // building it takes about as long as looking at each of its bytes
      operation.meter().expect(more);
    }
    bytes = sum;
  }

  /** Counts a path, or the beginning of one, that the text has once and the parser repeats. */
  public void addRepeated(String path, int times) {
    if (path.length() > SHORT_PATH) {
      add((long) PATH_FACTOR * path.length() * times);
    }
  }

  /** Counts a constant that becomes bounds; a variable can bring the same one many times. */
  public void addBounds(Value constant) {
    if (constant.length() >= SHORT_BYTES) {
      add(
          constant.length()
              + (constant.isArray() ? (long) ELEMENT_BYTES * constant.doc().size() : 0));
    }
  }

  /** Counts a pattern that is about to be compiled, and may come from a variable. */
  void addPattern(Value pattern) {
    add(pattern.length() < SHORT_BYTES ? PATTERN_BYTES : ofPattern(pattern));
  }

  /** Counts a filter or a projection that is about to be parsed. */
  public void addText(Doc text) {
    add(text.isEmpty() ? 0 : of(Value.of(text)));
  }

  /** Counts an update by operators. A replacement is not parsed, and a pipeline counts itself. */
  public void addUpdate(Value update) {
    if (!update.isDocument() || update.length() < SHORT_BYTES) {
      return;
    }
    FieldCursor operator = update.doc().fields();
    while (operator.next() && operator.nameStartsWith('$') && operator.value().isDocument()) {
      add(ofFields(operator.value().doc(), !STORING.contains(operator.name())));
    }
  }

  /**
   * Counts a constant that the parser has computed, unless the query has its fill of them. What is
   * not admitted is computed for each document instead.
   */
  boolean admitsConstant(long length) {
    if (length < SHORT_BYTES) {
      return true;
    }
    if (length > MAX_CONSTANT_BYTES - constantBytes) {
      return false;
    }
    add(length);
    constantBytes += length;
    return true;
  }

  /** Whether all parts of an array or object are constant, and what they add to it is admitted. */
  boolean admitsConstant(List<Expression> parts, Doc text) {
    long length = 0;
    for (Expression part : parts) {
      if (part.constant() == null) {
        return false;
      }
      length += part.constant().length();
    }
    return admitsConstant(length - text.length());
  }

  /** About the most memory that the parsed form of a text takes. */
  public static long of(Value text) {
    return text.length() < SHORT_BYTES ? (long) SHORT_FACTOR * text.length() : ofValue(text);
  }

  private static long ofValue(Value value) {
    return switch (value.type()) {
      case BsonTypes.DOCUMENT -> ofFields(value.doc(), true);
      case BsonTypes.ARRAY -> ofElements(value.doc(), false);
      case BsonTypes.REGEX -> ofPattern(value);
      case BsonTypes.STRING ->
          value.bytes()[value.offset() + Integer.BYTES] == '$'
              ? ofPath(value.string())
              : value.length();
      default -> 0;
    };
  }

  private static long ofElements(Doc array, boolean listed) {
    long sum = 0;
    FieldCursor element = array.fields();
    while (element.next()) {
      Value value = element.value();
      boolean plain = listed && value.isDocument() && !ExpressionText.mentions(value, "$");
      sum += ELEMENT_BYTES + (plain ? (long) LISTED_FACTOR * value.length() : ofValue(value));
    }
    return sum;
  }

  private static long ofFields(Doc document, boolean withOperands) {
    long sum = 0;
    FieldCursor field = document.fields();
    while (field.next()) {
      String name = field.name();
      sum += ofPath(name) + (withOperands ? ofOperand(name, field.value()) : 0);
    }
    return sum;
  }

  private static long ofOperand(String name, Value operand) {
    if (operand.isArray() && LISTS.contains(name)) {
      return ofElements(operand.doc(), true);
    }
    boolean stays =
        name.equals("$literal")
            || (name.equals("$documents") && !ExpressionText.mentions(operand, "$"));
    // the stage $search has the name of the words in $text, but is a tree like any other
    boolean pattern = PATTERNS.contains(name) && !(name.equals("$search") && operand.isDocument());
    return stays ? 0 : ofValue(operand) + (pattern ? ofPattern(operand) : 0);
  }

  private static long ofPath(String path) {
    long sum = FIELD_BYTES + 2L * path.length();
    for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
      sum += FIELD_BYTES;
    }
    return sum;
  }

  private static long ofPattern(Value pattern) {
    return PATTERN_BYTES + (long) PATTERN_FACTOR * pattern.length();
  }
}
