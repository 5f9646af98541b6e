// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Stage;
import java.util.List;

/**
 * The best of several ways through one branch of an {@code $or}. They are tried when the step is
 * first needed, since a rival of the whole {@code $or} may run instead.
 */
final class CheapestWay implements PlanNode {
  private final List<Candidate> ways;
  private final Reader reader;
  private PlanNode chosen;

  /**
   * Creates the step.
   *
   * @param reader lends its snapshot for the trial
   */
  CheapestWay(List<Candidate> ways, Reader reader) {
    this.ways = ways;
    this.reader = reader;
  }

  private PlanNode chosen() {
    if (chosen == null) {
      chosen = new PlanTrial(ways).cheapest(reader).rows();
    }
    return chosen;
  }

  @Override
  public List<PlanNode> alternatives() {
    return ways.stream().map(Candidate::rows).toList();
  }

  @Override
  public String stage() {
    return chosen().stage();
  }

  @Override
  public void describe(DocWriter into) {
    chosen().describe(into);
  }

  @Override
  public List<PlanNode> inputs() {
    return chosen().inputs();
  }

  @Override
  public IndexEntry index() {
    return chosen().index();
  }

  @Override
  public PlanNode counting() {
    return chosen().counting();
  }

  @Override
  public Stage open(Reader running) {
    return chosen().open(running);
  }

  @Override
  public String summary() {
    return chosen().summary();
  }
}
