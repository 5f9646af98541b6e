// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.document.aggregate.PipelineContext;
import io.tapdb.document.aggregate.Search;
import io.tapdb.document.aggregate.StageParser;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A view with the views below it expanded. It turns each request for the view into an aggregation
 * on the collection.
 *
 * @param collection where the documents are stored
 * @param stages those of the lowest view first
 * @param collation that of all the views, whatever the default of the collection is
 */
public record ResolvedView(Namespace collection, List<Value> stages, Collation collation) {
  private static final String NATURAL = "$natural";
  private static final Map<String, StageParser> ENGINE_STAGES =
      Map.of(
          DocumentsStage.NAME,
          DocumentsStage::parse,
          PackBucketsStage.NAME,
          PackBucketsStage::parse);

  private static final int FREE_BYTES = 16 << 10;

  /**
   * The view of that name, or null. {@code system.views} is a view of the catalog, and {@code
   * system.buckets.NAME} one of a time series collection.
   */
  public static ResolvedView of(Catalog catalog, Namespace namespace, Operation operation) {
    if (!exists(catalog, namespace)) {
      return null;
    }
    ViewEntry top = catalog.view(namespace);
    long bytes = 0;
    List<Value> stages = new ArrayList<>();
    Namespace source = namespace;
    for (ViewEntry view = top; view != null; view = catalog.view(source)) {
      stages.addAll(0, view.pipeline().doc().values());
      bytes += view.options().length();
      source = view.source();
    }
    if (source.isViewList()) {
      for (ViewEntry each : catalog.viewsIn(source.database())) {
        bytes += 2L * each.options().length();
      }
    }
    if (bytes > FREE_BYTES) {
      // a pipeline is made of them, in a buffer that grows
      operation.memory().growReusable(3 * bytes, "the definitions of views");
    }
    if (source.isViewList()) {
      stages.addFirst(definitions(catalog, source.database()));
      source = new Namespace(source.database(), AggregateRequest.NO_COLLECTION);
    }
    Collation ofSource = Collation.SIMPLE;
    CollectionEntry series = catalog.ownerOfBuckets(source);
    if (series != null) {
      stages.addFirst(PackBucketsStage.of(series));
      source = series.namespace();
      ofSource = series.collation();
    }
    return new ResolvedView(
        source, List.copyOf(stages), top == null ? ofSource : Collation.in(top.options()));
  }

  /** Whether {@link #of} finds one. */
  public static boolean exists(Catalog catalog, Namespace namespace) {
    return catalog.view(namespace) != null
        || namespace.isViewList()
        || catalog.ownerOfBuckets(namespace) != null;
  }

  private static Value definitions(Catalog catalog, String database) {
    DocWriter stage = new DocWriter().open(DocumentsStage.NAME).openArray("$literal");
    catalog.viewsIn(database).forEach(view -> stage.add(view.definition()));
    return Value.of(stage.close().close().build());
  }

  static Pipeline parse(Value stages, ParseContext parsing) {
    return Pipeline.parse(stages, new PipelineContext(parsing, ENGINE_STAGES));
  }

  private FindRequest.Options options(FindRequest.Options given) {
    if (given.collation() != null) {
      check(given.collation());
    }
    return given.withCollation(collation);
  }

  private void check(Collation ofRequest) {
    if (!ofRequest.equals(collation)) {
      throw new TapdbException(
          ErrorCode.OPTION_NOT_SUPPORTED_ON_VIEW,
          "Cannot override a view's default collation, which is " + collation);
    }
  }

  /** Its stages, parsed for an aggregation that joins it. */
  Pipeline pipeline(ParseContext parsing) {
    check(parsing.collation());
    // the parsed form keeps this copy of the text
    parsing.cost().add(2L * stages.stream().mapToLong(Value::length).sum());
    return parse(begin().buildArray(), parsing);
  }

  private DocWriter begin() {
    DocWriter pipeline = DocWriter.array();
    stages.forEach(pipeline::add);
    return pipeline;
  }

  /** The request with the stages of the view before its own. */
  public AggregateRequest aggregate(AggregateRequest request) {
    List<Value> own = request.pipeline().doc().values();
    if (!stages.isEmpty() && !own.isEmpty() && own.getFirst().isDocument()) {
      String first = own.getFirst().doc().firstName();
      if (Search.isOne(first)) {
        throw notSearchable(first, request.namespace());
      }
    }
    DocWriter pipeline = begin();
    own.forEach(pipeline::add);
    return new AggregateRequest(
        collection,
        pipeline.buildArray(),
        request.hint(),
        request.let(),
        options(request.options()));
  }

  /** The error for a search stage at the beginning of a pipeline over a view with stages. */
  static TapdbException notSearchable(String stage, Namespace view) {
    return new TapdbException(
        QueryErrorCode.STAGE_NOT_FIRST,
        (stage + " cannot read the view " + view + ", because its stages would run first.")
            + " Search the view's collection, and put those stages after the search");
  }

  /** The aggregation that returns the documents of a query. */
  public AggregateRequest find(FindRequest request) {
    DocWriter pipeline = matching(request);
    if (!request.projection().isEmpty()) {
      pipeline.addOpen().put("$project", request.projection()).close();
    }
    return request(request, pipeline);
  }

  /** The aggregation that returns their number as {@code count}, unless there are none. */
  public AggregateRequest count(FindRequest request) {
    return request(request, matching(request).addOpen().put("$count", "count").close());
  }

  private DocWriter matching(FindRequest request) {
    if (request.options().keys().isBounded() || request.options().keys().isShown()) {
      throw new TapdbException(
          ErrorCode.INVALID_PIPELINE_OPERATOR,
          "min, max, returnKey and showRecordId are not supported on the view "
              + request.namespace());
    }
    DocWriter pipeline = begin();
    if (!request.filter().isEmpty()) {
      pipeline.addOpen().put("$match", request.filter()).close();
    }
    if (!request.sort().isEmpty() && !isNatural(request.sort())) {
      pipeline.addOpen().put("$sort", request.sort()).close();
    }
    if (request.skip() > 0) {
      pipeline.addOpen().put("$skip", request.skip()).close();
    }
    if (request.limit() > 0) {
      pipeline.addOpen().put("$limit", request.limit()).close();
    }
    return pipeline;
  }

  /** The natural order of a view is what its stages make of the natural order of its collection. */
  private static boolean isNatural(Doc sort) {
    return sort.size() == 1 && sort.has(NATURAL);
  }

  private AggregateRequest request(FindRequest request, DocWriter pipeline) {
    Value hint = isNatural(request.sort()) ? Value.of(request.sort()) : request.hint();
    return new AggregateRequest(
        collection, pipeline.buildArray(), hint, request.let(), options(request.options()));
  }
}
