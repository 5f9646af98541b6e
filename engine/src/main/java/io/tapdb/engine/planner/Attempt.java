// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.CollectionScan;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.planner.CostModel.Work;
import io.tapdb.engine.planner.Outcome.Reach;

/** One run of a plan in a trial, until it has enough rows or its budget is used up. */
final class Attempt {
  /**
   * Seeks that find no key cost nothing, but a plan gets no more of them than this or its budget.
   */
  private static final int LEAST_SEEKS = 40;

  private final Candidate plan;
  private final SkipLimit window;
  private final double budget;
  private final ScanContext context;
  private final Stage stage;
  private long rowsToFetch;
  private Reach reach = Reach.UNFINISHED;

  private Attempt(
      Candidate plan, SkipLimit window, double budget, ScanContext context, Stage stage) {
    this.plan = plan;
    this.window = window;
    this.budget = budget;
    this.context = context;
    this.stage = stage;
  }

  /**
   * Tries a plan as cheaply as it can be done. Unless a limit may end it, the plan only counts the
   * documents that it would fetch, and a collection scan does not run at all.
   *
   * @param window the skip and limit by which it is judged
   */
  static Outcome of(Candidate plan, SkipLimit window, double budget, ScanContext lender) {
    boolean counts = !plan.endsEarly(window);
    if (counts && plan.rows() instanceof CollectionScan scan && !scan.collection().isClustered()) {
      long all = lender.records();
      double cost = CostModel.of(Work.ofScan(all, scan.conditions()), !plan.ordered(), window);
      return new Outcome(plan, cost <= budget ? Reach.END : Reach.UNFINISHED, all, cost);
    }
    Attempt done = run(plan, counts ? plan.rows().counting() : plan.rows(), window, budget, lender);
    long examined = done.context.examined();
    long work = done.stage.keysExamined() + done.stage.docsExamined();
    lender.operation().tried(counts ? Math.min(work, examined) : work);
    return new Outcome(plan, done.reach, examined, done.cost());
  }

  /** Runs a plan with its documents, and returns what is left of it: closed, with statistics. */
  static Stage shown(Candidate plan, double budget, ScanContext lender) {
    return run(plan, plan.rows(), plan.skipLimit().likely(), budget, lender).stage;
  }

  private static Attempt run(
      Candidate plan, PlanNode rows, SkipLimit window, double budget, ScanContext lender) {
    try (ScanContext context = lender.lend();
        Stage stage = rows.open(context)) {
      Attempt attempt = new Attempt(plan, window, budget, context, stage);
      attempt.reach = attempt.read();
      return attempt;
    }
  }

  private Reach read() {
    long enough = plan.endsEarly(window) ? window.wanted() : Long.MAX_VALUE;
    try {
      check();
      Row row = new Row();
      while (stage.stats().advanced < enough && stage.next(row)) {
        rowsToFetch += plan.fetchesLate() && row.document == null ? 1 : 0;
      }
    } catch (OutOfWork stopped) {
      return Reach.UNFINISHED;
    }
    if (cost() > budget) {
      return Reach.UNFINISHED;
    }
    return stage.stats().atEnd || plan.skipLimit().limit() > 0 ? Reach.END : Reach.EXPECTED_ROWS;
  }

  private void check() {
    double left = budget - cost();
    if (context.examined() > 0 && (left < 0 || context.examined() > budget + LEAST_SEEKS)) {
      throw new OutOfWork();
    }
    context.after(Math.max(0, CostModel.keysWithin(left, stage.largestFilter())), this::check);
  }

  private double cost() {
    Work work = Work.of(stage, stage.stats().advanced, rowsToFetch);
    return CostModel.of(work, !plan.ordered(), window);
  }
}
