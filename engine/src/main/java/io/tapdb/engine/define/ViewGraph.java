// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.catalog.ViewReads;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which views of a database read which others: as their source, or in a stage that joins. Checks
 * that every view can be read: it does not depend on itself, and what it expands to is limited.
 */
final class ViewGraph {
  private static final int MAX_DEPTH = 20;
  private static final int MAX_STAGES = 1000;
  private static final int MAX_BYTES = 16_000_000;

  /** The most views, stages and bytes of definitions on a path from a view to a collection. */
  private record Extent(int depth, long stages, long bytes) {
    static final Extent NONE = new Extent(0, 0, 0);

    Extent max(Extent other) {
      return new Extent(
          Math.max(depth, other.depth),
          Math.max(stages, other.stages),
          Math.max(bytes, other.bytes));
    }
  }

  private final Catalog catalog;
  private final Map<Namespace, Extent> checked = new HashMap<>();
  private final Set<Namespace> path = new LinkedHashSet<>();

  private ViewGraph(Catalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Checks a catalog in which one view is new or has changed.
   *
   * @throws TapdbException if this view or one that reads it could not be read
   */
  static void check(Catalog catalog, Namespace changed) {
    ViewGraph graph = new ViewGraph(catalog);
    graph.extent(catalog.view(changed));
    graph.readersOf(changed).forEach(graph::extent);
  }

  /** The views that read one, directly or through others, in order of their names. */
  private Collection<ViewEntry> readersOf(Namespace view) {
    Map<String, ViewEntry> readers = new TreeMap<>();
    Deque<Namespace> open = new ArrayDeque<>(List.of(view));
    while (!open.isEmpty()) {
      for (ViewEntry reader : catalog.viewsReading(open.remove())) {
        if (readers.put(reader.namespace().collection(), reader) == null) {
          open.add(reader.namespace());
        }
      }
    }
    return readers.values();
  }

  private Extent extent(ViewEntry view) {
    Extent known = checked.get(view.namespace());
    if (known != null) {
      return known;
    }
    if (!path.add(view.namespace())) {
      throw cycle(view.namespace());
    }
    ViewReads reads = ViewReads.of(view);
    Extent below = Extent.NONE;
    for (String name : reads.names()) {
      ViewEntry read = catalog.view(new Namespace(view.namespace().database(), name));
      if (read != null) {
        checkCollations(view, read);
        below = below.max(extent(read));
      }
    }
    path.remove(view.namespace());
    Extent extent =
        new Extent(
            below.depth + 1, below.stages + reads.stages(), below.bytes + view.pipeline().length());
    checkLimits(view.namespace(), extent);
    checked.put(view.namespace(), extent);
    return extent;
  }

  private TapdbException cycle(Namespace again) {
    StringBuilder message = new StringBuilder("View cycle detected: ");
    path.forEach(view -> message.append(view).append(" => "));
    return new TapdbException(ErrorCode.GRAPH_CONTAINS_CYCLE, message.append(again).toString());
  }

  private static void checkCollations(ViewEntry view, ViewEntry read) {
    if (!view.options().get("collation").sameBytes(read.options().get("collation"))) {
      throw new TapdbException(
          ErrorCode.OPTION_NOT_SUPPORTED_ON_VIEW,
          "View " + view.namespace() + " has conflicting collation with view " + read.namespace());
    }
  }

  private static void checkLimits(Namespace view, Extent extent) {
    if (extent.depth > MAX_DEPTH) {
      throw new TapdbException(
          ErrorCode.VIEW_DEPTH_LIMIT_EXCEEDED,
          "View depth limit exceeded by " + view + "; maximum depth is " + MAX_DEPTH);
    }
    if (extent.stages > MAX_STAGES || extent.bytes > MAX_BYTES) {
      throw new TapdbException(
          ErrorCode.VIEW_PIPELINE_MAX_SIZE_EXCEEDED,
          "the pipelines of "
              + view
              + " and of the views below it exceed "
              + MAX_STAGES
              + " stages or "
              + MAX_BYTES
              + " bytes");
    }
  }
}
