// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Filter;
import java.util.List;
import java.util.Set;

/** A parsed projection. Immutable. */
public final class Projection {
  private final ProjectionNode root;
  private final SliceProjection slices;
  private final PositionalProjection positional;
  private final Operation operation;

  Projection(
      ProjectionNode root,
      SliceProjection slices,
      PositionalProjection positional,
      Operation operation) {
    this.root = root;
    this.slices = slices;
    this.positional = positional;
    this.operation = operation;
  }

  /**
   * The projection of a find; an empty one changes nothing.
   *
   * @param filter the filter of the find, for a positional projection, or null
   */
  public static Projection find(Doc specification, Filter filter, ParseContext context) {
    return new ProjectionParser(context, filter, true).projection(specification);
  }

  /** The projection of a {@code $project} stage. */
  public static Projection stage(Doc specification, ParseContext context) {
    return new ProjectionParser(context, null, false).projection(specification);
  }

  /** The projection of an {@code $addFields} stage, which keeps everything else. */
  public static Projection addFields(Doc specification, ParseContext context) {
    return new AddFieldsParser(context).projection(specification);
  }

  /** The projection that removes these paths. */
  public static Projection without(List<String> paths, ParseContext context) {
    DocWriter specification = new DocWriter();
    // strings may contain characters that are not allowed in field names
    paths.forEach(path -> specification.put(QueryPaths.parse(path).text(), 0));
    Doc excluded = specification.build();
    context.cost().addText(excluded);
    return stage(excluded, context);
  }

  public Doc apply(Doc document) {
    return apply(document, new Variables(operation));
  }

  /** The same for one of many rows, whose shared arrays the variables remember. */
  public Doc apply(Doc document, Variables variables) {
    Doc source = positional == null ? document : positional.apply(document);
    Doc projected = root.apply(root.read(source), document, variables);
    if (!slices.isEmpty()) {
      variables.meter().pass(projected.length());
      projected = slices.apply(projected);
    }
    return projected;
  }

  /** The same for a batch; only if there are {@link #fieldsFor} it. */
  public Batch apply(Batch batch) {
    return new ProjectedBatch(root, batch);
  }

  /**
   * The top-level fields that a batch needs for some fields of the result; null if this projection
   * needs documents.
   */
  public Set<String> fieldsFor(Set<String> wanted) {
    Dependencies read = computedDependencies();
    if (positional != null || !slices.isEmpty() || read.isWhole() || !root.computesOnlyAtTop()) {
      return null;
    }
    Set<String> fields = read.fields();
    wanted.stream().filter(root::copiesFrom).forEach(fields::add);
    return fields;
  }

  /** Where work on this projection is counted. */
  public WorkMeter meter() {
    return operation.meter();
  }

  /** Whether this is an inclusion: only the named fields are returned. */
  public boolean isInclusion() {
    return root.isInclusion();
  }

  /** The paths that the projection reads; the whole document unless this is an inclusion. */
  public Dependencies dependencies() {
    Dependencies needed = computedDependencies();
    if (!isInclusion()) {
      needed.addWhole();
    }
    root.addIncluded("", needed);
    return needed;
  }

  /** The paths that computed fields read, without the fields that are only copied. */
  public Dependencies computedDependencies() {
    Dependencies needed = new Dependencies(operation.meter());
    root.addComputed("", needed);
    if (positional != null) {
      positional.addDependencies(needed);
    }
    return needed;
  }

  /** The top-level fields whose whole values are computed. */
  public List<String> computedFields() {
    return root.computedFields();
  }

  /** Whether the projection leaves the value at this path unchanged. */
  public boolean keeps(String path) {
    FieldPath kept = FieldPath.of(path);
    return positional == null && !slices.overlaps(kept) && root.keeps(kept);
  }
}
