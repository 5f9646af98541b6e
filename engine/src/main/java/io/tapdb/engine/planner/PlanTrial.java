// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.ScanContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Compares plans by running them on one snapshot, with the values of the query at hand.
 *
 * <p>In a <em>round</em>, each plan gets the same budget, and the cheapest that finishes within it
 * wins. Of two with the same cost the earlier wins.
 *
 * @param context lends its snapshot
 * @param expectsLimit whether a plan has finished with the rows that a later stage is likely to
 *     read
 * @param comparesBranches whether the branches of an {@code $or} get trials of their own
 */
public record PlanTrial(ScanContext context, boolean expectsLimit, boolean comparesBranches) {
  /** Enough for 16 keys with their documents. */
  static final double FIRST_BUDGET = 40;

  /** Enough for 16,384 of them. */
  static final double LAST_BUDGET = 1024 * FIRST_BUDGET;

  private static final int GROWTH = 4;

  /** A plan that has come to its end, after so many keys or documents of a scan. */
  public record Finished(Candidate plan, long examined) {}

  /** The trial with which a query begins. */
  public static PlanTrial of(ScanContext context) {
    return new PlanTrial(context, true, true);
  }

  /** The cheapest plan, or a guess if all cost more than {@link #LAST_BUDGET}. */
  Outcome choose(List<Candidate> plans) {
    List<Outcome> last = rounds(plans, 0, LAST_BUDGET);
    return winner(last).orElseGet(() -> guess(last));
  }

  /** The cheapest plan, unless it examines more than about so many keys with their documents. */
  public Optional<Finished> cheapestWithin(List<Candidate> plans, long keys) {
    return winner(rounds(plans, 0, CostModel.ofReading(keys, keys)))
        .map(best -> new Finished(best.candidate(), best.examined()));
  }

  /** The winner of one round, if there is one. */
  Optional<Outcome> challenge(List<Candidate> plans, double budget) {
    return winner(round(plans, budget));
  }

  /**
   * Runs rounds with growing budgets until one has a winner, and returns the last.
   *
   * @param failed a budget that is known to be too small
   */
  private List<Outcome> rounds(List<Candidate> plans, double failed, double most) {
    double budget = Math.min(most, Math.max(FIRST_BUDGET, GROWTH * failed));
    List<Outcome> outcomes = round(plans, budget);
    return budget >= most || winner(outcomes).isPresent() ? outcomes : rounds(plans, budget, most);
  }

  private List<Outcome> round(List<Candidate> plans, double budget) {
    List<Outcome> outcomes = new ArrayList<>();
    double allowed = budget;
    for (Candidate plan : plans) {
      compareBranches(plan, allowed);
      Outcome outcome = Attempt.of(plan, window(plan), allowed, context);
      allowed = outcome.isFinished() ? outcome.cost() : allowed;
      outcomes.add(outcome);
    }
    return outcomes;
  }

  private static Optional<Outcome> winner(List<Outcome> outcomes) {
    return outcomes.stream()
        .filter(Outcome::isFinished)
        .min(Comparator.comparingDouble(Outcome::cost));
  }

  private SkipLimit window(Candidate plan) {
    return expectsLimit ? plan.skipLimit().likely() : plan.skipLimit();
  }

  /** Lets the branches of a plan choose their ways, for as long as it may stay within a budget. */
  void compareBranches(Candidate plan, double budget) {
    double spent = 0;
    for (OrBranch branch : comparesBranches ? OrBranch.in(plan.rows()) : List.<OrBranch>of()) {
      if (spent > budget && !plan.endsEarly(window(plan))) {
        return;
      }
      if (!branch.isDecided() && branch.failedWithin() < budget) {
        branch.tried(winner(rounds(branch.ways(), branch.failedWithin(), budget)), budget);
      }
      spent += branch.cost();
    }
  }

  /**
   * Checks a scan before it begins. Its waste would show too late that an index reads half as much.
   *
   * @param keys what each rival may spend; the sample gets as much as all of them together
   * @return the scan itself, as a finished plan, unless a rival finishes or is estimated to cost
   *     less
   */
  Outcome checkScan(Candidate scan, List<Candidate> rivals, long keys) {
    List<Outcome> all = new ArrayList<>(round(rivals, (double) keys));
    return winner(all)
        .orElseGet(
            () -> {
              all.addFirst(Attempt.of(scan, window(scan), 0, context));
              Outcome best = cheapestBySample(all, keys * rivals.size());
              return best.candidate() == scan
                  ? new Outcome(scan, Outcome.Reach.END, best.examined(), best.cost())
                  : best;
            });
  }

  /** Random documents tell how many keys each plan has, and its outcome what a key costs. */
  private Outcome cheapestBySample(List<Outcome> outcomes, long work) {
    List<Candidate> plans = outcomes.stream().map(Outcome::candidate).toList();
    double[] keys = PlanSample.keysOf(plans, work, context);
    Outcome best = null;
    double least = Double.POSITIVE_INFINITY;
    for (int i = 0; i < keys.length; i++) {
      double cost = CostModel.ofKeys(keys[i], outcomes.get(i).cost(), outcomes.get(i).examined());
      best = cost < least ? outcomes.get(i) : best;
      least = Math.min(least, cost);
    }
    return best;
  }

  /** Plans that need no sort come first, since their first results may be all that is read. */
  private Outcome guess(List<Outcome> outcomes) {
    List<Outcome> ordered = outcomes.stream().filter(each -> each.candidate().ordered()).toList();
    Outcome best = cheapestBySample(ordered.isEmpty() ? outcomes : ordered, context.records());
    for (OrBranch branch : OrBranch.in(best.candidate().rows())) {
      if (!branch.isDecided()) {
        branch.tried(Optional.of(choose(branch.ways())), LAST_BUDGET);
      }
    }
    return best;
  }
}
