// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Merge.WhenMatched;
import io.tapdb.document.aggregate.Merge.WhenNotMatched;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses the argument of {@code $merge}. */
final class MergeParser {
  private static final String NEW = "new";
  private static final String ROOT = "$$ROOT";
  private static final Doc DEFAULT_LET = new DocWriter().put(NEW, ROOT).build();

  private OutputTarget into;
  private List<FieldPath> on = List.of(FieldPath.of("_id"));
  private Doc let;
  private WhenMatched whenMatched = WhenMatched.MERGE;
  private Value pipeline = Value.MISSING;
  private WhenNotMatched whenNotMatched = WhenNotMatched.INSERT;

  private MergeParser() {}

  static Stage parse(Value specification, PipelineContext context) {
    MergeParser parser = new MergeParser();
    if (specification.isString()) {
      parser.into = new OutputTarget(null, specification.string());
    } else if (specification.isDocument()) {
      FieldCursor field = specification.doc().fields();
      while (field.next()) {
        parser.field(field.name(), field.value());
      }
    } else {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          "$merge requires a string or object argument, but found "
              + BsonTypes.name(specification.type()));
    }
    return parser.stage(specification, context);
  }

  private void field(String name, Value value) {
    switch (name) {
      case "into" -> into = into(value);
      case "on" -> on = on(value);
      case "let" -> let = value.isNullish() ? null : object(value);
      case "whenMatched" -> whenMatched(value);
      case "whenNotMatched" ->
          whenNotMatched = value.isNullish() ? whenNotMatched : whenNotMatched(value);
      default ->
          throw new TapdbException(
              ErrorCode.IDL_UNKNOWN_FIELD, "BSON field '$merge." + name + "' is an unknown field.");
    }
  }

  private static OutputTarget into(Value value) {
    if (value.isString()) {
      if (value.string().isEmpty()) {
        throw new TapdbException(
            QueryErrorCode.MERGE_INTO_EMPTY, "$merge 'into' field cannot be an empty string");
      }
      return new OutputTarget(null, value.string());
    }
    if (!value.isDocument()) {
      throw wrongForm(QueryErrorCode.MERGE_INTO_FORM, "into", "a string or an object", value);
    }
    OutputTarget target = OutputTarget.parse("into", value.doc());
    if (target.collection().isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.MERGE_INTO_WITHOUT_COLL,
          "$merge 'into' field must specify a 'coll' that is not empty, null or undefined");
    }
    return target;
  }

  private static List<FieldPath> on(Value value) {
    if (value.isString()) {
      return List.of(QueryPaths.parse(value.string()));
    }
    if (!value.isArray()) {
      throw wrongForm(QueryErrorCode.MERGE_ON_FORM, "on", "a string or an array of strings", value);
    }
    List<FieldPath> paths = new ArrayList<>();
    List<String> names = new ArrayList<>();
    FieldCursor element = value.doc().fields();
    while (element.next()) {
      if (element.type() != BsonTypes.STRING) {
        throw new TapdbException(
            QueryErrorCode.MERGE_ON_ELEMENT,
            "$merge 'on' array elements must be strings, but found "
                + BsonTypes.name(element.type()));
      }
      String name = element.value().string();
      if (names.contains(name)) {
        throw new TapdbException(
            QueryErrorCode.MERGE_ON_TWICE, "Found a duplicate field '" + name + "'");
      }
      names.add(name);
      paths.add(QueryPaths.parse(name));
    }
    if (paths.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.MERGE_ON_EMPTY,
          "If explicitly specifying $merge 'on', must include at least one field");
    }
    return List.copyOf(paths);
  }

  private static Doc object(Value value) {
    if (!value.isDocument()) {
      throw wrongType("$merge.let", value, "object");
    }
    return value.doc();
  }

  private void whenMatched(Value value) {
    if (value.isArray()) {
      whenMatched = WhenMatched.PIPELINE;
      pipeline = value;
      return;
    }
    if (!value.isString()) {
      throw wrongForm(
          QueryErrorCode.MERGE_WHEN_MATCHED_FORM, "whenMatched", "a string or an array", value);
    }
    for (WhenMatched mode : WhenMatched.values()) {
      if (mode != WhenMatched.PIPELINE && mode.label.equals(value.string())) {
        whenMatched = mode;
        return;
      }
    }
    throw unknown("whenMatched", value);
  }

  private static WhenNotMatched whenNotMatched(Value value) {
    if (!value.isString()) {
      throw wrongType("$merge.whenNotMatched", value, "string");
    }
    for (WhenNotMatched mode : WhenNotMatched.values()) {
      if (mode.label.equals(value.string())) {
        return mode;
      }
    }
    throw unknown("$merge.whenNotMatched", value);
  }

  private static TapdbException unknown(String field, Value value) {
    return new TapdbException(
        ErrorCode.BAD_VALUE,
        "Enumeration value '"
            + value.string()
            + "' for field '"
            + field
            + "' is not a valid value.");
  }

  private static TapdbException wrongType(String field, Value value, String expected) {
    return new TapdbException(
        ErrorCode.TYPE_MISMATCH,
        "BSON field '"
            + field
            + "' is the wrong type '"
            + BsonTypes.name(value.type())
            + "', expected type '"
            + expected
            + "'");
  }

  private static TapdbException wrongForm(
      AnyErrorCode code, String field, String forms, Value value) {
    return new TapdbException(
        code,
        "$merge '"
            + field
            + "' field must be either "
            + forms
            + ", but found "
            + BsonTypes.name(value.type()));
  }

  private Merge stage(Value specification, PipelineContext context) {
    if (into == null) {
      throw new TapdbException(
          ErrorCode.IDL_FAILED_TO_PARSE,
          "BSON field '$merge.into' is missing but a required field");
    }
    boolean inserts = whenNotMatched == WhenNotMatched.INSERT;
    if (!inserts && (whenMatched == WhenMatched.FAIL || whenMatched == WhenMatched.KEEP_EXISTING)) {
      throw new TapdbException(
          QueryErrorCode.MERGE_MODES,
          "Combination of $merge modes 'whenMatched: "
              + whenMatched.label
              + "' and 'whenNotMatched: "
              + whenNotMatched.label
              + "' is not supported");
    }
    return new Merge(
        specification, into, on, whenMatched, pipeline, variables(context), whenNotMatched);
  }

  private Map<String, Expression> variables(PipelineContext context) {
    if (whenMatched != WhenMatched.PIPELINE) {
      if (let != null) {
        throw new TapdbException(
            QueryErrorCode.MERGE_LET_WITHOUT_PIPELINE,
            "Cannot use 'let' variables with 'whenMatched: " + whenMatched.label + "' mode");
      }
      return Map.of();
    }
    Doc given = let == null ? DEFAULT_LET : let;
    Value row = given.get(NEW);
    if (!row.isMissing() && !(row.isString() && row.string().equals(ROOT))) {
      throw new TapdbException(
          QueryErrorCode.MERGE_NEW_REDEFINED,
          "'let' may not define a value for the reserved 'new' variable other than '$$ROOT'");
    }
    if (row.isMissing() && whenNotMatched == WhenNotMatched.INSERT) {
      given = new DocWriter().copyAll(given).copyAll(DEFAULT_LET).build();
    }
    Map<String, Expression> variables = new LinkedHashMap<>();
    FieldCursor variable = given.fields();
    while (variable.next()) {
      ExpressionParser.checkVariableName(variable.name());
      variables.put(
          variable.name(), ExpressionParser.parse(variable.value(), context.expressions()));
    }
    return variables;
  }
}
