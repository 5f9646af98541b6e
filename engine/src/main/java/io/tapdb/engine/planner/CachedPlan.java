// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.Stage;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a plan from the cache and watches it. If it needs far more work for its first results than
 * in its trial, there is a new trial, whose winner replaces it in the cache; and in the running
 * query too, unless that has returned a row already. Opened only once.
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
        Candidate better = selection.retry(reader, current, budget);
        if (better != current && stats.advanced == 0) {
          current = better;
          throw new OutOfWork();
        }
      }
    }

    @Override
    protected boolean advance(Row row) {
      try {
        return input().next(row);
      } catch (OutOfWork stopped) {
        changePlan();
        return input().next(row);
      }
    }

    private void changePlan() {
      stats.keysExamined += input().keysExamined();
      stats.docsExamined += input().docsExamined();

      input().close();
      inputs().set(0, current.root().open(reader));
    }
  }
}
