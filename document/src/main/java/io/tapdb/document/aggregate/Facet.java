// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ValueLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code $facet}: runs several pipelines over the same rows and returns one document with their
 * results.
 */
final class Facet implements Stage {

  private final Value specification;
  private final Map<String, Pipeline> pipelines = new LinkedHashMap<>();

  private Facet(Value specification) {
    this.specification = specification;
  }

  static Stage parse(Value specification, PipelineContext context) {
    if (!specification.isDocument() || specification.doc().isEmpty()) {
      throw new TapdbException(
          AnyErrorCode.of(40169),
          "the $facet specification must be a non-empty object, but found: " + specification);
    }
    Facet facet = new Facet(specification);
    FieldCursor field = specification.doc().fields();
    while (field.next()) {
      facet.add(field.name(), field.value(), context.deeper(QueryErrorCode.FACET_STAGE));
    }
    return facet;
  }

  private void add(String name, Value stages, PipelineContext context) {
    QueryPaths.checkField(name);
    if (!stages.isArray()) {
      throw new TapdbException(
          AnyErrorCode.of(40170),
          "arguments to $facet must be arrays, "
              + name
              + " is type "
              + BsonTypes.name(stages.type()));
    }
    FieldCursor stage = stages.doc().fields();
    while (stage.next()) {
      if (!stage.value().isDocument()) {
        throw new TapdbException(
            AnyErrorCode.of(40171), "the stages of '" + name + "' in $facet must be objects");
      }
      if ("$facet".equals(stage.value().doc().firstName())) {
        throw new TapdbException(
            QueryErrorCode.FACET_STAGE, "$facet is not allowed to be used within a $facet stage");
      }
    }
    Pipeline pipeline =
        Pipeline.parse(stages, context)
            .withoutWriting(
                QueryErrorCode.FACET_STAGE, " is not allowed to be used within a $facet stage");
    if (pipeline.hasSource()) {
      throw new TapdbException(
          QueryErrorCode.FACET_STAGE,
          pipeline.stages().getFirst().describe().firstName()
              + " is not allowed to be used within a $facet stage");
    }
    SearchStages.checkInFacet(pipeline.stages());
    pipelines.put(name, pipeline);
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new BlockingRows(input, context.operation()) {
      @Override
      Rows consume() {
        try (StoredRows rows = new StoredRows("$facet", context);
            MemoryClaim claim = new MemoryClaim(context.operation())) {
          for (Doc row = pull(); row != null; row = pull()) {
            rows.add(row);
          }
          return new ListRows(List.of(document(rows, claim, context)));
        }
      }
    };
  }

  private Doc document(StoredRows rows, MemoryClaim claim, StageContext context) {
    DocWriter writer = new DocWriter();
    pipelines.forEach(
        (name, pipeline) -> {
          writer.openArray(name);
          try (Rows results = pipeline.run(rows.read(), context)) {
            for (Doc row = results.next(); row != null; row = results.next()) {
              ValueLimits.checkBytes((long) writer.size() + row.length());
              claim.resizeForBuffer((long) writer.size() + row.length());
              writer.add(ValueLimits.checkNesting(Value.of(row)));
            }
          }
          writer.close();
        });
    return writer.build();
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    pipelines.values().forEach(pipeline -> needed.addAll(pipeline.dependencies()));
    return true;
  }

  @Override
  public boolean addNeededValues(Dependencies needed) {
    pipelines.values().forEach(pipeline -> needed.addAll(pipeline.neededValues()));
    return true;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$facet", specification).build();
  }
}
