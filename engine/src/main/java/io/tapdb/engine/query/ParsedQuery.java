// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.OnePerValue;
import io.tapdb.document.aggregate.PushedDownFind;
import io.tapdb.document.aggregate.Reading;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.SearchFilters;
import io.tapdb.document.projection.Projection;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.plan.CoveredProjection;
import io.tapdb.engine.plan.MatchMetadata;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.ProjectRows;
import io.tapdb.engine.planner.QuerySpec;
import io.tapdb.engine.planner.SkipLimit;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.KeyRequest;
import java.util.Locale;

/** A parsed query, which can be executed any number of times. */
public final class ParsedQuery {
  private final FindRequest request;
  private final Filter filter;
  private final SortPattern sort;
  private final Projection projection;
  private final QuerySpec spec;
  private long parsedBytes;

  private ParsedQuery(
      FindRequest request, Filter filter, SortPattern sort, Projection projection, QuerySpec spec) {
    this.request = request;
    this.filter = filter;
    this.sort = sort;
    this.projection = projection;
    this.spec = spec;
  }

  static ParsedQuery of(FindRequest request, ParseContext plain) {
    ParseContext parsing = plain.withCollation(request.options().effectiveCollation());
    ParseContext context = request.let().isEmpty() ? parsing : parsing.withLet(request.let());
    context.cost().addText(request.filter());
    context.cost().addText(request.projection());
    context.cost().addText(request.sort());
    Filter filter =
        Filters.parseForStored(request.namespace().database(), request.filter(), context);
    Value hint = request.hint();
    SortPattern sort = null;
    if (!request.sort().isEmpty()) {
      if ("$natural".equals(request.sort().firstName()) && request.sort().size() == 1) {
        hint = naturalHint(Value.of(request.sort()), hint);
      } else {
        sort = SortPattern.parse(request.sort(), context.collation());
      }
    }
    Projection projection =
        request.projection().isEmpty()
            ? null
            : Projection.find(request.projection(), filter, context);
    if (hint.type() == BsonTypes.DOCUMENT && hint.doc().isEmpty()) {
      hint = Value.MISSING;
    }
    QuerySpec spec =
        new QuerySpec(
            filter,
            sort,
            new SkipLimit(request.skip(), request.limit()),
            hint,
            context.collation(),
            QuerySpec.Consumer.of(reads(projection, request.options().keys())));
    SearchRules.checkFind(request.options(), filter, sort, spec.needed());
    ParsedQuery query = new ParsedQuery(request, filter, sort, projection, spec);
    query.parsedBytes = context.cost().bytes();
    return query;
  }

  /** A sort in the natural order is a hint, which another must not contradict. */
  private static Value naturalHint(Value sort, Value hint) {
    if (!hint.isMissing() && !BsonOrder.equal(sort, hint)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "the hint " + hint + " cannot give the order " + sort);
    }
    return sort;
  }

  /** The query for the part of a pipeline that runs on the collection. */
  static ParsedQuery of(FindRequest request, PushedDownFind part) {
    QuerySpec spec =
        new QuerySpec(
            part.filter(),
            part.sort(),
            new SkipLimit(part.skip(), part.limit(), part.expectedRows()),
            request.hint(),
            request.options().effectiveCollation(),
            new QuerySpec.Consumer(
                part.needed(),
                part.ignoresOrder(),
                part.reading(),
                part.onePerValue(),
                part.seriesDemand()));
    SearchFilters.of(part.filter()).checkAvailable(spec.needed().metadata());
    return new ParsedQuery(
        request,
        part.filter(),
        part.sort(),
        null,
        spec.showing(part.shown()).keepingOrderOf(part.rest().dependencies()));
  }

  private static Dependencies reads(Projection projection, KeyRequest keys) {
    Dependencies needed = new Dependencies();
    if (projection == null) {
      needed.addWhole();
    } else {
      needed.addAll(projection.dependencies());
    }
    if (keys.keysOnly()) {
      needed.add(Metadata.INDEX_KEY);
    }
    if (keys.recordIds()) {
      needed.add(Metadata.RECORD_ID);
    }
    return needed;
  }

  /** The same query if only the number of documents is needed. */
  ParsedQuery countingOnly() {
    return unsorted(
        spec.skipLimit(),
        new QuerySpec.Consumer(new Dependencies(), true, Reading.AT_ONCE, null, null));
  }

  /** The same query if only the different values at a path are needed. */
  ParsedQuery distinctOnly(FieldPath path) {
    Dependencies needed = new Dependencies();
    needed.add(path.text());
    OnePerValue one = new OnePerValue(path, OnePerValue.Pick.EACH_ELEMENT);
    return unsorted(
        SkipLimit.ALL, new QuerySpec.Consumer(needed, true, Reading.AT_ONCE, one, null));
  }

  /** The same query if one document for each value at a path is enough. */
  ParsedQuery withOnly(OnePerValue one) {
    if (one.pick() == OnePerValue.Pick.EACH_ELEMENT) {
      return distinctOnly(one.path());
    }
    QuerySpec.Consumer group =
        new QuerySpec.Consumer(spec.needed(), false, Reading.AT_ONCE, one, null);
    QuerySpec other =
        new QuerySpec(filter, sort, SkipLimit.ALL, spec.hint(), spec.collation(), group);
    return new ParsedQuery(request, filter, sort, null, other);
  }

  private ParsedQuery unsorted(SkipLimit skipLimit, QuerySpec.Consumer consumer) {
    QuerySpec other =
        new QuerySpec(filter, null, skipLimit, spec.hint(), spec.collation(), consumer);
    return new ParsedQuery(request, filter, null, null, other);
  }

  /** The same query with record ids that outlast a sort, as metadata. */
  ParsedQuery withRecordIds() {
    if (sort == null) {
      return this;
    }
    Dependencies needed = new Dependencies();
    needed.addAll(spec.needed());
    needed.add(Metadata.RECORD_ID);
    QuerySpec marked =
        new QuerySpec(
            filter,
            sort,
            spec.skipLimit(),
            spec.hint(),
            spec.collation(),
            QuerySpec.Consumer.of(needed));
    return new ParsedQuery(request, filter, sort, projection, marked);
  }

  /** The plan with the projection on top, as it is explained. */
  PlanNode shown(PlanNode root) {
    return projection == null || root instanceof CoveredProjection
        ? root
        : new ProjectRows(root, request);
  }

  /** The original request. */
  public FindRequest request() {
    return request;
  }

  /** How it compares strings. */
  public Collation collation() {
    return spec.collation();
  }

  /** The condition. */
  public Filter filter() {
    return filter;
  }

  /** The memory of the filter and the projection, if they were parsed for this query. */
  long parsedBytes() {
    return parsedBytes;
  }

  /** The input of the planner. */
  QuerySpec spec() {
    return spec;
  }

  /** The query shape: the same for all queries that can share a plan. */
  String shape() {
    return visibleShape()
        + (spec.skipLimit().likely().limit() > 0)
        + (spec.hint().isMissing() ? "" : spec.hint());
  }

  /** The start of the shape: what {@code planCacheClear} can name of it. */
  String visibleShape() {
    return shapeWith(spec.needed().isWhole() ? "" : spec.needed().paths());
  }

  /** The shape by which index filters apply: a count has that of a find without a projection. */
  String filterShape() {
    return shapeWith(spec.onePerValue() == null ? request.projection() : spec.needed().paths());
  }

  private String shapeWith(Object fields) {
    return Filters.shape(filter)
        + "|"
        + (sort == null ? "" : sort.describe())
        + "|"
        + fields
        + "|"
        + (spec.collation().isSimple() ? "" : spec.collation())
        + "|";
  }

  /** The hash of a query shape, as shown to users. */
  static String hash(String shape) {
    return String.format(Locale.ROOT, "%08X", shape.hashCode());
  }

  Doc projected(Doc document) {
    KeyRequest keys = request.options().keys();
    return keys.isShown() ? MatchMetadata.shown(document, keys, this::applied) : applied(document);
  }

  private Doc applied(Doc document) {
    return projection == null ? document : projection.apply(document);
  }
}
