// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The parsed arguments of a {@code $lookup}. Filled by the parser and immutable afterwards. */
final class LookupArguments {
  private final Value specification;
  private final Map<String, Expression> variables = new LinkedHashMap<>();
  private String from;
  private FieldPath as;
  private FieldPath localField;
  private FieldPath foreignField;
  private Value pipeline;

  private LookupArguments(Value specification) {
    this.specification = specification;
  }

  static LookupArguments parse(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw failed(
          "the $lookup stage specification must be an object, but found "
              + BsonTypes.name(specification.type()));
    }
    LookupArguments arguments = new LookupArguments(specification);
    FieldCursor option = specification.doc().fields();
    while (option.next()) {
      arguments.option(option.name(), option.value(), context);
    }
    arguments.check();
    return arguments;
  }

  private static TapdbException failed(String message) {
    return new TapdbException(ErrorCode.FAILED_TO_PARSE, message);
  }

  private void option(String name, Value value, PipelineContext context) {
    switch (name) {
      case "pipeline" -> {
        if (!value.isArray()) {
          throw new TapdbException(
              ErrorCode.TYPE_MISMATCH, "'pipeline' option must be specified as an array");
        }
        pipeline = value;
      }
      case "let" -> let(value, context);
      case "from" -> from = collection(value);
      case "as" -> as = path(name, value);
      case "localField" -> localField = path(name, value);
      case "foreignField" -> foreignField = path(name, value);
      default -> throw failed("unknown argument to $lookup: " + name);
    }
  }

  private static String collection(Value from) {
    if (from.isDocument()) {
      throw failed(
          "$lookup reads only its own database, so 'from' must be a string such as '"
              + OutputTarget.parse("from", from.doc()).collection()
              + "'");
    }
    return text("from", from);
  }

  /** An empty path counts as none, and gives null. */
  private static FieldPath path(String name, Value value) {
    String path = text(name, value);
    return path.isEmpty() ? null : QueryPaths.parse(path);
  }

  private static String text(String name, Value value) {
    if (!value.isString()) {
      throw failed(
          "$lookup argument '"
              + name
              + "' must be a string, found "
              + value
              + " of type "
              + BsonTypes.name(value.type()));
    }
    return value.string();
  }

  private void let(Value value, PipelineContext context) {
    if (!value.isDocument()) {
      throw failed(
          "$lookup argument 'let' must be an object, found " + BsonTypes.name(value.type()));
    }
    FieldCursor variable = value.doc().fields();
    while (variable.next()) {
      ExpressionParser.checkVariableName(variable.name());
      variables.put(
          variable.name(), ExpressionParser.parse(variable.value(), context.expressions()));
    }
  }

  private void check() {
    from = from == null ? Pipeline.noCollection(pipeline) : from;
    if (from == null) {
      throw failed(
          "must specify 'from' field for a $lookup, or a pipeline that begins with $documents");
    }
    if (as == null) {
      throw failed("must specify 'as' field for a $lookup");
    }
    if ((localField == null) != (foreignField == null)) {
      throw failed("$lookup requires both or neither of 'localField' and 'foreignField'");
    }
    if (localField == null && pipeline == null) {
      throw failed(
          "$lookup requires either 'pipeline' or both 'localField' and 'foreignField' to be"
              + " specified");
    }
    if (pipeline == null) {
      if (!variables.isEmpty()) {
        throw failed("$lookup with a 'let' argument must also specify 'pipeline'");
      }
      pipeline = Value.array(Doc.EMPTY);
    }
  }

  Value specification() {
    return specification;
  }

  String from() {
    return from;
  }

  FieldPath as() {
    return as;
  }

  Value pipeline() {
    return pipeline;
  }

  boolean hasFields() {
    return localField != null;
  }

  FieldPath localField() {
    return localField;
  }

  /** The expressions of the variables in {@code let}. */
  Map<String, Expression> variables() {
    return variables;
  }

  /** The variables with missing values, to validate the pipeline before the first row is read. */
  Map<String, Value> placeholders() {
    Map<String, Value> values = new HashMap<>();
    variables.keySet().forEach(name -> values.put(name, Value.MISSING));
    return values;
  }

  /** The pipeline preceded by a match of the foreign field with the local values. */
  Pipeline equality(Doc row, Pipeline rest, PipelineContext context) {
    List<Value> values = new ArrayList<>();
    PathValues.each(row, localField, values::add);
    if (values.isEmpty()) {
      values.add(Value.NULL);
    }
    List<Stage> stages = new ArrayList<>(rest.stages());
    stages.add(
        rest.hasSource() || rest.search() != null ? 1 : 0,
        new Match(LocalValues.matching(foreignField, values, context.expressions())));

    return Pipeline.of(
        PipelineOptimizer.arrange(stages, context.expressions().operation().meter()));
  }
}
