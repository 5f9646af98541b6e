// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.Stage;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a plan from the cache and watches it. If it needs far more work for its first results than
 * in its trial, it is dropped from the cache; and if it has not returned a row by then, the query
 * goes on with the winner of a new trial. Opened only once.
 */
final class CachedPlan implements PlanNode {
  private final long budget;
  private final long enough;
  private final PlanSelection selection;
  private Candidate current;

  /**
   * Wraps a plan.
   *
   * @param budget the keys that it may examine to find enough results
   */
  CachedPlan(Candidate cached, long budget, long enough, PlanSelection selection) {
    this.current = cached;
    this.budget = budget;
    this.enough = enough;
    this.selection = selection;
  }

  @Override
  public String stage() {
    return "CACHED_PLAN";
  }

  @Override
  public void describe(DocWriter into) {}

  @Override
  public List<PlanNode> inputs() {
    return List.of(current.root());
  }

  @Override
  public Stage open(Reader reader) {
    return new Watched(reader);
  }

  private final class Watched extends Stage {
    private final Reader reader;

    Watched(Reader reader) {
      super(CachedPlan.this, new ArrayList<>(List.of(current.root().open(reader))));
      this.reader = reader;
      reader.after(budget, this::judge);
    }

    private void judge() {
      if (input().returnedBy(current.rows()) < enough) {
        selection.forget();
        if (stats.advanced == 0) {
          throw new OutOfWork();
        }
      }
    }

    @Override
    protected boolean advance(Row row) {
      try {
        return input().next(row);
      } catch (OutOfWork stopped) {
        replan();
        return input().next(row);
      }
    }

    private void replan() {
      stats.keysExamined += input().keysExamined();
      stats.docsExamined += input().docsExamined();
      current = selection.tryAll(reader).getFirst().candidate();
      input().close();
      inputs().set(0, current.root().open(reader));
    }
  }
}
