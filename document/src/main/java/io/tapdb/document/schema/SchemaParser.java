// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.regex.RegexProgram;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Parses one level of a schema. Each family of keywords adds its rules. */
final class SchemaParser {
  private static final int MAX_DEPTH = 100;
  private static final Set<String> KNOWN =
      Set.of(
          ("title description type bsonType encrypt encryptMetadata enum allOf anyOf oneOf not"
                  + " minimum maximum exclusiveMinimum exclusiveMaximum multipleOf pattern"
                  + " minLength maxLength minItems maxItems minProperties maxProperties"
                  + " items additionalItems uniqueItems required properties patternProperties"
                  + " additionalProperties dependencies")
              .split(" "));

  /** The keywords of the standard that MongoDB leaves out. */
  private static final Set<String> OMITTED =
      Set.of("$ref", "$schema", "default", "definitions", "format", "id");

  private final Doc text;
  private final Operation operation;
  private final Variables work;
  private final int depth;
  private final List<Schema.Rule> rules = new ArrayList<>();

  SchemaParser(Doc text, Operation operation, Variables work, int depth) {
    this.text = text;
    this.operation = operation;
    this.work = work;
    this.depth = depth;
  }

  Schema parse() {
    if (depth > MAX_DEPTH) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "$jsonSchema is nested deeper than " + MAX_DEPTH + " levels");
    }
    work.countStep();
    checkNames();
    for (String annotation : List.of("title", "description")) {
      if (text.has(annotation)) {
        typed(annotation, text.get(annotation), BsonTypes.STRING);
      }
    }
    TypeKeywords.parse(this);
    EncryptionKeywords.parse(this);
    ScalarKeywords.parse(this);
    SizeLimit.parse(this);
    ArrayKeywords.parse(this);
    ObjectKeywords.parse(this);
    LogicalKeywords.parse(this);
    return new Schema(text, rules);
  }

  private void checkNames() {
    Set<String> seen = new HashSet<>();
    FieldCursor field = text.fields();
    while (field.next()) {
      String name = field.name();
      if (!KNOWN.contains(name)) {
        throw malformed(name, OMITTED.contains(name) ? "is not supported" : "is unknown");
      }
      if (!seen.add(name)) {
        throw malformed(name, "is given twice");
      }
    }
  }

  Variables work() {
    return work;
  }

  /** The argument of a keyword; missing if the schema does not have it. */
  Value argument(String keyword) {
    return text.get(keyword);
  }

  /**
   * Adds a keyword if the schema has it.
   *
   * @param parser checks its argument, and returns null if the keyword has no effect
   */
  void add(String keyword, Function<Value, Keyword> parser) {
    Value argument = argument(keyword);
    Keyword parsed = argument.isMissing() ? null : parser.apply(argument);
    if (parsed != null) {
      rules.add(new Schema.Rule(keyword, parsed));
    }
  }

  /** Refuses a schema that has both keywords. */
  void notBoth(String one, String other) {
    if (text.has(one) && text.has(other)) {
      throw malformed(one, "cannot be used together with '" + other + "'");
    }
  }

  Schema schema(String keyword, Value argument) {
    Doc nested = typed(keyword, argument, BsonTypes.DOCUMENT).doc();
    return new SchemaParser(nested, operation, work, depth + 1).parse();
  }

  List<Schema> schemas(String keyword, Value argument) {
    return typed(keyword, argument, BsonTypes.ARRAY)
        .doc()
        .values(element -> schema(keyword, element));
  }

  /** The schema for additional items or properties; null if there must be none. */
  Schema additional(String keyword, Value argument) {
    if (argument.type() == BsonTypes.BOOLEAN) {
      return argument.bool() ? new Schema(Doc.EMPTY, List.of()) : null;
    }
    return schema(keyword, argument);
  }

  /** The strings of an array, which must be at least one and all different. */
  Set<String> names(String keyword, Value argument) {
    Set<String> names = new LinkedHashSet<>();
    FieldCursor element = typed(keyword, argument, BsonTypes.ARRAY).doc().fields();
    while (element.next()) {
      work.countStep();
      if (!names.add(typed(keyword, element.value(), BsonTypes.STRING).string())) {
        throw malformed(keyword, "has a duplicate value: " + element.value());
      }
    }
    if (names.isEmpty()) {
      throw malformed(keyword, "cannot have an empty array");
    }
    return names;
  }

  RegexProgram regex(String pattern) {
    return RegexProgram.of(pattern, "", operation);
  }

  /** Returns the argument, or a part of it, if it has this type. */
  static Value typed(String keyword, Value argument, byte type) {
    if (argument.type() != type) {
      throw wrongType(keyword, BsonTypes.name(type), argument);
    }
    return argument;
  }

  static TapdbException wrongType(String keyword, String expected, Value found) {
    return error(
        ErrorCode.TYPE_MISMATCH,
        keyword,
        "expected type " + expected + ", but found " + BsonTypes.name(found.type()));
  }

  static TapdbException malformed(String keyword, String problem) {
    return error(ErrorCode.FAILED_TO_PARSE, keyword, problem);
  }

  static TapdbException error(AnyErrorCode code, String keyword, String problem) {
    return new TapdbException(code, "$jsonSchema keyword '" + keyword + "' " + problem);
  }
}
