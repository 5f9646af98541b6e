// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.document.sort.Sorter;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Sorts all rows. The output consists of documents without record ids.
 *
 * @param limit how many rows are needed, 0 for all
 * @param memory its memory limit
 */
public record SortRows(PlanNode input, SortPattern pattern, long limit, SortMemory memory)
    implements PlanNode {
  @Override
  public String stage() {
    return "SORT";
  }

  @Override
  public void describe(DocWriter into) {
    into.put("sortPattern", pattern.describe()).put("memLimit", memory.bytes());
    if (limit > 0) {
      into.put("limitAmount", limit);
    }
    into.put("type", "simple");
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }

  /** Has all rows of a stage added to a sorter, and returns its output. */
  Rows sorted(Stage rows, ScanContext context, BiConsumer<Row, Sorter> add) {
    Sorter sorter =
        new Sorter(
            new Sorter.Settings(
                pattern, limit, memory.bytes(), memory.spill(), context.operation()));
    try {
      rows.feed(sorter::preselection);
      Row each = new Row();
      long wanted = context.wantedRows();
      context.wantRows(Long.MAX_VALUE);
      while (rows.next(each)) {
        add.accept(each, sorter);
      }
      context.wantRows(wanted);
      rows.detach();
      return sorter.sorted();
    } catch (RuntimeException | StackOverflowError failed) {
      sorter.close();
      throw failed;
    }
  }

  @Override
  public Stage open(ScanContext context) {
    return new Stage(this, List.of(input.open(context))) {
      private Rows sorted;

      @Override
      protected boolean advance(Row row) {
        if (sorted == null) {
          sorted = sorted(input(), context, (each, sorter) -> sorter.add(each.document));
        }
        Doc next = sorted.next();
        if (next == null) {
          return false;
        }
        row.recordId = 0;
        row.key = null;
        row.document = next;
        return true;
      }

      @Override
      public void close() {
        if (sorted != null) {
          sorted.close();
        }
        super.close();
      }
    };
  }
}
