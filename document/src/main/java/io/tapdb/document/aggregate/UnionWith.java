// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code $unionWith}: the rows, followed by those of another collection.
 *
 * @param appended stages after its pipeline. They are optimized with it only when it runs, so that
 *     nested unions do not each hold their own copies.
 */
record UnionWith(Value specification, String collection, Pipeline pipeline, List<Stage> appended)
    implements Stage {
  static Stage parse(Value specification, PipelineContext context) {
    PipelineContext inside = context.deeper(QueryErrorCode.UNION_WITH_STAGE);
    if (specification.isString()) {
      return new UnionWith(
          specification, specification.string(), Pipeline.of(List.of()), List.of());
    }
    if (!specification.isDocument()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "the $unionWith stage specification must be an object or string, but found "
              + BsonTypes.name(specification.type()));
    }
    String collection = null;
    Pipeline pipeline = Pipeline.of(List.of());
    FieldCursor option = specification.doc().fields();
    while (option.next()) {
      switch (option.name()) {
        case "coll" -> {
          if (!option.value().isString() && !option.value().isNullish()) {
            throw new TapdbException(
                ErrorCode.TYPE_MISMATCH, "'coll' of $unionWith must be a string");
          }
          collection = option.value().isString() ? option.value().string() : null;
        }
        case "pipeline" ->
            pipeline =
                Pipeline.parse(option.value(), inside)
                    .withoutWriting(
                        QueryErrorCode.UNION_WITH_STAGE,
                        " is not allowed within a $unionWith's sub-pipeline");
        default ->
            throw new TapdbException(
                ErrorCode.IDL_UNKNOWN_FIELD,
                "BSON field '$unionWith." + option.name() + "' is an unknown field.");
      }
    }
    if (collection == null) {
      collection = Pipeline.noCollection(specification.doc().get("pipeline"));
    }
    if (collection == null) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "$unionWith stage without explicit collection must have a pipeline with $documents as"
              + " first stage");
    }
    return new UnionWith(specification, collection, pipeline, List.of());
  }

  /** The same with one more stage for the rows of the other collection. */
  UnionWith followedBy(Stage stage) {
    List<Stage> more = new ArrayList<>(appended);
    more.add(stage);
    return new UnionWith(specification, collection, pipeline, more);
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new TransformedRows(input, context.operation()) {
      private Rows other;
      private boolean ended;

      @Override
      public Doc next() {
        if (ended) {
          return null;
        }
        if (other == null) {
          Doc row = pull();
          if (row != null) {
            return row;
          }
          // views that branch would otherwise keep a scan open for each leaf
          closeInput();
          other =
              context
                  .collections()
                  .read(collection, pipeline.followedBy(appended, operation().meter()));
        }
        step();
        Doc row = other.next();
        if (row == null) {
          close();
        }
        return row;
      }

      @Override
      public void close() {
        ended = true;
        if (other != null) {
          other.close();
          other = null;
        }
        super.close();
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    return false;
  }

  @Override
  public Doc describe() {
    if (appended.isEmpty()) {
      return new DocWriter().put("$unionWith", specification).build();
    }
    DocWriter writer = new DocWriter().open("$unionWith").put("coll", collection);
    writer.openArray("pipeline");
    pipeline.stages().forEach(stage -> writer.add(stage.describe()));
    appended.forEach(stage -> writer.add(stage.describe()));
    return writer.close().close().build();
  }
}
