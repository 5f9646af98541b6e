// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Fields;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code $fill}: replaces null and missing values. A shorthand for {@code $setWindowFields} for the
 * fields with a method, followed by {@code $addFields} for those with a value.
 */
final class Fill {
  private Fill() {}

  static List<Stage> parse(Value specification, PipelineContext context) {
    Fields fields =
        StageSpecification.fields(
            "$fill", specification, "partitionBy", "partitionByFields", "sortBy", "output");
    Doc output = fields.required("output", BsonTypes.DOCUMENT).doc();
    if (output.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.FILL_OUTPUT_EMPTY, "'output' of $fill must have at least one field");
    }
    DocWriter methods = new DocWriter();
    DocWriter values = new DocWriter();
    FieldCursor field = output.fields();
    while (field.next()) {
      add(field.name(), field.value(), methods, values);
    }
    Value key = partitionKey(fields);
    Value order = fields.get("sortBy", BsonTypes.DOCUMENT);
    List<Stage> stages = new ArrayList<>();
    Doc byMethod = methods.build();
    if (!byMethod.isEmpty()) {
      stages.addAll(SetWindowFields.stages(key, order, Value.of(byMethod), context));
    }
    Doc byValue = values.build();
    if (!byValue.isEmpty()) {
      stages.add(ProjectionStage.addFields(Value.of(byValue), context));
    }
    return stages;
  }

  private static void add(String path, Value rule, DocWriter methods, DocWriter values) {
    if (!rule.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.FILL_RULE_NOT_OBJECT, "'" + path + "' in $fill must be an object");
    }
    Fields fields = StageSpecification.fields("$fill", rule, "method", "value");
    Value method = fields.get("method", BsonTypes.STRING);
    Value value = fields.get("value");
    if (!method.isMissing() && !value.isMissing()) {
      throw new TapdbException(
          QueryErrorCode.FILL_METHOD_AND_VALUE,
          "'" + path + "' in $fill must not have both 'method' and 'value'");
    }
    if (!method.isMissing()) {
      methods.open(path).put(function(method.string()), "$" + path).close();
    } else if (!value.isMissing()) {
      values.open(path).openArray("$ifNull").add("$" + path).add(value).close().close();
    }
  }

  private static String function(String method) {
    return switch (method) {
      case "locf" -> "$locf";
      case "linear" -> "$linearFill";
      default ->
          throw new TapdbException(
              QueryErrorCode.FILL_METHOD, "the method of $fill must be 'locf' or 'linear'");
    };
  }

  private static Value partitionKey(Fields fields) {
    Value given = fields.get("partitionBy");
    Value key = given.isString() ? given : fields.get("partitionBy", BsonTypes.DOCUMENT);
    if (fields.get("partitionByFields").isNullish()) {
      return key;
    }
    if (!key.isMissing()) {
      throw new TapdbException(
          QueryErrorCode.FILL_PARTITIONED_TWICE,
          "$fill must not have both 'partitionBy' and 'partitionByFields'");
    }
    DocWriter object = new DocWriter();
    List<FieldPath> paths = StageSpecification.paths(fields, "partitionByFields");
    for (int i = 0; i < paths.size(); i++) {
      object.put("field" + i, "$" + paths.get(i).text());
    }
    return Value.of(object.build());
  }
}
