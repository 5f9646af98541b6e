// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.List;

/**
 * Reads the documents of rows found by an index, and returns those that match.
 *
 * @param filter the condition that the index does not cover, or null
 */
public record Fetch(PlanNode input, Filter filter) implements PlanNode {
  /** The rows before their documents are read, if no condition is tested here; otherwise this. */
  public PlanNode withoutNeedless() {
    return filter == null ? input : this;
  }

  @Override
  public String stage() {
    return "FETCH";
  }

  @Override
  public void describe(DocWriter into) {
    if (filter != null) {
      into.put("filter", Filters.describe(filter));
    }
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }

  @Override
  public int conditions() {
    return filter == null ? 0 : Filters.conditions(filter);
  }

  @Override
  public PlanNode counting() {
    return new Counting(input.counting(), conditions());
  }

  private record Counting(PlanNode input, int conditions) implements PlanNode {
    @Override
    public String stage() {
      return "FETCH";
    }

    @Override
    public Stage open(ScanContext context) {
      return new Stage(this, List.of(input.open(context))) {
        @Override
        protected boolean advance(Row row) {
          boolean found = input().next(row);
          if (found && row.document == null) {
            stats.docsExamined++;
            row.document = Doc.EMPTY;
          }
          return found;
        }
      };
    }
  }

  @Override
  public Stage open(ScanContext context) {
    return new Stage(this, List.of(input.open(context))) {
      private final FetchWindow window =
          new FetchWindow(context, stats, rows -> context.readEarly(input().nextRecords(rows)));

      @Override
      protected boolean advance(Row row) {
        while (input().next(row)) {
          window.step();
          if (row.document == null) {
            stats.docsExamined++;
            row.document = context.document(row.recordId, window);
          }
          if (row.document != null && matches(row.document)) {
            return true;
          }
        }
        return false;
      }
    };
  }

  private boolean matches(Doc document) {
    return filter == null || filter.matches(document);
  }
}
