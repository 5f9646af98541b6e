// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.MovedFilters;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.projection.Projection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * {@code $project}, {@code $addFields}, {@code $set} and {@code $unset}: applies a projection to
 * each row.
 */
record ProjectionStage(String name, Value specification, Projection projection) implements Stage {
  static Stage project(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.PROJECT_NOT_OBJECT, "$project specification must be an object");
    }
    return new ProjectionStage(
        "$project", specification, Projection.stage(specification.doc(), context.expressions()));
  }

  static Stage addFields(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.ADD_FIELDS_NOT_OBJECT,
          "$addFields specification stage must be an object, got "
              + BsonTypes.name(specification.type()));
    }
    return new ProjectionStage(
        "$addFields",
        specification,
        Projection.addFields(specification.doc(), context.expressions()));
  }

  static Stage unset(Value specification, PipelineContext context) {
    List<String> paths = new ArrayList<>();
    if (specification.isArray()) {
      FieldCursor element = specification.doc().fields();
      while (element.next()) {
        paths.add(path(element.value()));
      }
      if (paths.isEmpty()) {
        throw new TapdbException(
            QueryErrorCode.UNSET_EMPTY,
            "$unset specification must be a string or an array with at least one field");
      }
    } else if (specification.isString()) {
      paths.add(specification.string());
    } else {
      throw new TapdbException(
          AnyErrorCode.of(31002), "$unset specification must be a string or an array");
    }
    if (paths.stream().anyMatch(path -> path.indexOf('\0') >= 0)) {
      throw new TapdbException(
          AnyErrorCode.of(9527900), "a path in $unset must not have a null character");
    }
    return new ProjectionStage(
        "$unset", specification, Projection.without(paths, context.expressions()));
  }

  private static String path(Value value) {
    if (!value.isString()) {
      throw new TapdbException(
          QueryErrorCode.UNSET_NOT_STRING,
          "$unset specification must be an array that contains only strings");
    }

    return value.string();
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new PassingRows(input, context.operation()) {
      private final Variables variables = new Variables(context.operation());

      @Override
      BatchSink before(BatchSink next) {
        Set<String> fields =
            ExpressionText.varies(specification) ? null : projection.fieldsFor(next.fields());
        return fields == null
            ? null
            : next.behind(name, fields, batch -> next.prepare(projection.apply(batch)));
      }

      @Override
      public Doc next() {
        Doc row = pull();
        return row == null ? null : Metadata.carry(row, projection.apply(row, variables));
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    needed.addAll(
        projection.isInclusion() ? projection.dependencies() : projection.computedDependencies());
    return projection.isInclusion();
  }

  @Override
  public boolean keeps(String path) {
    return projection.keeps(path);
  }

  @Override
  public Filter before(Filter condition, WorkMeter meter) {
    return MovedFilters.renamed(condition, this::sourceOf, meter);
  }

  /** Where the input has the very same value: only a copy from top to top ignores all arrays. */
  private FieldPath sourceOf(FieldPath path) {
    if (keeps(Sort.beforeNumber(path))) {
      return path;
    }
    FieldRenames.Copy copy = copyAt(path);
    return copy != null && copy.depth() == 1 && copy.source().isLast() ? copy.inInput() : null;
  }

  @Override
  public FieldPath impliedAt(PathFilter condition) {
    FieldRenames.Copy copy = copyAt(condition.path());
    if (copy == null || !Conditions.needsValue(condition) || Conditions.hasNumber(copy.source())) {
      return null;
    }
    // a dotted source makes an array of what it gathers, which the input does not have
    boolean holds =
        copy.source().isLast()
            || (Conditions.findsScalars(condition)
                && copy.depth() == condition.path().size()
                && !condition.operator().equals("$elemMatch"));
    return holds ? copy.inInput() : null;
  }

  private FieldRenames.Copy copyAt(FieldPath path) {
    return specification.isDocument()
        ? FieldRenames.find(specification.doc(), path, projection.meter())
        : null;
  }

  @Override
  public List<String> replacedFields() {
    return projection.computedFields();
  }

  @Override
  public Doc describe() {
    return new DocWriter().put(name, specification).build();
  }
}
