// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Namespace;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ReadView;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The views that the stages of one aggregation join. Each is parsed when it is first read; all keep
 * the definitions that they had at the first join.
 */
final class JoinedViews {
  /**
   * What a name stands for.
   *
   * @param view the stages of a view; null for a collection
   * @param random whether two reads of the same documents may differ
   */
  record Source(Namespace name, Namespace collection, Pipeline view, boolean random) {
    /** The pipeline to run on the collection for one on this source. */
    Pipeline before(Pipeline rest, WorkMeter meter) {
      if (view != null && !view.stages().isEmpty() && rest.search() != null) {
        throw ResolvedView.notSearchable(rest.search().name(), name);
      }
      return view == null ? rest : view.followedBy(rest, meter);
    }
  }

  private final String database;
  private final PipelineViews views;
  private final Supplier<ParseContext> parsing;
  private final Map<String, Source> known = new HashMap<>();

  /** The catalog as of the first join. Definitions from different moments could form a cycle. */
  private Catalog catalog;

  JoinedViews(String database, PipelineViews views, Supplier<ParseContext> parsing) {
    this.database = database;
    this.views = views;
    this.parsing = parsing;
  }

  Source source(String name) {
    return known.computeIfAbsent(name, this::resolve);
  }

  private Source resolve(String name) {
    Namespace namespace = new Namespace(database, name);
    if (catalog == null) {
      ReadView readView = views.open();
      catalog = readView.catalog();
      views.close(readView);
    }
    if (!ResolvedView.exists(catalog, namespace)) {
      return new Source(namespace, namespace, null, false);
    }
    ParseContext context = parsing.get();
    ResolvedView view = ResolvedView.of(catalog, namespace, context.operation());
    Pipeline stages = view.pipeline(context);
    // it is kept until the aggregation ends
    context.operation().queryMemory().part("the view " + namespace).resize(context.cost().bytes());
    return new Source(
        namespace,
        view.collection(),
        stages,
        view.stages().stream().anyMatch(Pipeline::mayBeRandom));
  }
}
