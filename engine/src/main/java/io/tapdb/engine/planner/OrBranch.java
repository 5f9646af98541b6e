// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * A branch of an {@code $or} that has several ways. It acts as the one that a {@link PlanTrial} or
 * the plan cache has chosen, and until then as the first.
 */
final class OrBranch implements PlanNode {
  private final List<Candidate> ways;
  private final ScanContext context;
  private Candidate chosen;
  private double cost = Double.POSITIVE_INFINITY;
  private double failedWithin;

  /** The way that the query is reading; null before it starts. */
  private PlanNode opened;

  /**
   * Creates the step.
   *
   * @param context will run the query
   */
  OrBranch(List<Candidate> ways, ScanContext context) {
    this.ways = ways;
    this.context = context;
    this.chosen = ways.getFirst();
  }

  /** The outermost branches of a plan, in the order in which it reads them. */
  static List<OrBranch> in(PlanNode step) {
    if (step instanceof OrBranch branch) {
      return List.of(branch);
    }
    List<PlanNode> inputs = step.inputs();
    return switch (inputs.size()) {
      case 0 -> List.of();
      case 1 -> in(inputs.getFirst());
      default -> inputs.stream().flatMap(input -> in(input).stream()).toList();
    };
  }

  /** Adds the names of the chosen ways of a plan, at any depth. */
  static List<String> addChoices(PlanNode plan, List<String> into) {
    for (OrBranch branch : in(plan)) {
      into.add(branch.chosen.name());
      addChoices(branch.chosen.rows(), into);
    }
    return into;
  }

  /** Makes the choices that {@link #addChoices} has found in another plan of the same shape. */
  static void repeatChoices(PlanNode plan, Iterator<String> names) {
    for (OrBranch branch : in(plan)) {
      String name = names.hasNext() ? names.next() : "";
      branch.chosen =
          branch.ways.stream()
              .filter(way -> way.name().equals(name))
              .findAny()
              .orElse(branch.chosen);
      repeatChoices(branch.chosen.rows(), names);
    }
  }

  /** Whether a running plan would take another way for some branch if it began again. */
  static boolean anyReplacedIn(PlanNode plan) {
    return in(plan).stream()
        .anyMatch(each -> each.running() != each.chosen.rows() || anyReplacedIn(each.running()));
  }

  List<Candidate> ways() {
    return ways;
  }

  boolean isDecided() {
    return Double.isFinite(cost);
  }

  /** The cost of the best way; infinite until one has finished. */
  double cost() {
    return cost;
  }

  /** The largest budget with which its ways have been tried. */
  double failedWithin() {
    return failedWithin;
  }

  /** Takes the winner of a trial, or its guess. */
  void tried(Optional<Outcome> best, double budget) {
    failedWithin = budget;
    chosen = best.map(Outcome::candidate).orElse(chosen);
    cost = best.filter(Outcome::isFinished).map(Outcome::cost).orElse(cost);
  }

  @Override
  public List<PlanNode> alternatives() {
    return ways.stream().map(Candidate::rows).toList();
  }

  @Override
  public PlanNode running() {
    return opened == null ? chosen.rows() : opened;
  }

  @Override
  public boolean keepsPlaces() {
    return false;
  }

  @Override
  public String stage() {
    return running().stage();
  }

  @Override
  public void describe(DocWriter into) {
    running().describe(into);
  }

  @Override
  public List<PlanNode> inputs() {
    return running().inputs();
  }

  @Override
  public IndexEntry index() {
    return running().index();
  }

  @Override
  public PlanNode counting() {
    return chosen.rows().counting();
  }

  @Override
  public Stage open(ScanContext by) {
    // a trial opens the step with a context of its own
    opened = by == context ? chosen.rows() : opened;
    return chosen.rows().open(by);
  }

  @Override
  public String summary() {
    return running().summary();
  }
}
