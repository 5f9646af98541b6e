// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.Namespace;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.Set;

/** {@code $out}: replaces the content of a collection by the rows. */
public final class Out implements OutputStage {
  static final String NAME = "$out";

  private static final String TIME_SERIES = "timeseries";

  private final Value specification;
  private final OutputTarget target;

  private Out(Value specification, OutputTarget target) {
    this.specification = specification;
    this.target = target;
  }

  static Stage parse(Value specification, PipelineContext context) {
    if (specification.isString()) {
      return new Out(specification, new OutputTarget(null, specification.string()));
    }
    if (!specification.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.OUT_FORM,
          "$out only supports a string or object argument, but found "
              + BsonTypes.name(specification.type()));
    }
    Fields fields =
        Fields.of(NAME, specification.doc()).only(Set.of("db", "coll", TIME_SERIES)::contains);
    OutputTarget target =
        new OutputTarget(
            fields.required("db", BsonTypes.STRING).string(),
            fields.required("coll", BsonTypes.STRING).string());
    var unused = fields.optional(TIME_SERIES, BsonTypes.DOCUMENT);
    return new Out(specification, target);
  }

  /** The options of the time series collection to write, unchecked; nullish if there are none. */
  public Value timeSeries() {
    return specification.isDocument() ? specification.doc().get(TIME_SERIES) : Value.MISSING;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Namespace target(String database) {
    if (target.collection().contains("$")) {
      throw new TapdbException(
          ErrorCode.ILLEGAL_OPERATION, "Can't $out to a name with '$': " + target.collection());
    }
    return target.in(
        database, "Can't $out", QueryErrorCode.OUT_INTO_SYSTEM, QueryErrorCode.OUT_INTO_INTERNAL);
  }

  @Override
  public Doc describe() {
    return new DocWriter().put(NAME, specification).build();
  }
}
