// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.Stage;
import java.util.ArrayList;
import java.util.List;

/**
 * Tries several plans, each with the same budget of keys to examine, and chooses the best. A plan
 * that finishes the query beats one that fills a first batch, and that beats one which does
 * neither; among equals the least work for each result wins. While none gets that far, the trial is
 * repeated with a larger budget.
 */
final class PlanTrial {
  private static final List<Long> BUDGETS = List.of(250L, 2_000L, 16_000L);
  private static final int FIRST_BATCH = 101;

  /** How far a plan got, from worst to best. */
  enum Progress {
    NONE,
    BATCH,
    FINISHED
  }

  /**
   * The trial of one plan.
   *
   * @param examined the keys that it read
   * @param stage what is left of it: closed, with its statistics
   */
  record Outcome(Candidate candidate, Progress progress, long results, long examined, Stage stage) {
    /** The lower, the better; avoiding a sort decides between equals. */
    double cost() {
      double work = 1.0 + stage.keysExamined() + stage.docsExamined();
      double cost = progress == Progress.NONE ? work / (results + 1) : work;
      return candidate.ordered() ? cost * 0.99 : cost;
    }

    /** Earlier candidates are likely to be better, so a later one has to be ahead. */
    boolean beats(Outcome earlier) {
      int order = progress.compareTo(earlier.progress);
      boolean blind = progress == Progress.NONE && results + earlier.results == 0;
      return order == 0 ? !blind && cost() < earlier.cost() : order > 0;
    }
  }

  private final List<Candidate> candidates;
  private final long wanted;
  private final boolean anyOrdered;

  /**
   * Prepares a trial.
   *
   * @param wanted the number of results that the query needs, 0 for all
   */
  PlanTrial(List<Candidate> candidates, long wanted) {
    this.candidates = candidates;
    this.wanted = wanted == 0 ? Long.MAX_VALUE : wanted;
    this.anyOrdered = candidates.stream().anyMatch(Candidate::ordered);
  }

  /** The results after which a plan has shown its worth. */
  long enough(Candidate candidate) {
    if (candidate.ordered()) {
      return Math.min(wanted, FIRST_BATCH);
    }
    // a sort returns nothing before the end, while its rivals do
    return anyOrdered ? Long.MAX_VALUE : FIRST_BATCH;
  }

  /**
   * Runs the trial.
   *
   * @param reader lends its snapshot
   * @return an outcome for each candidate, that of the winner first
   */
  List<Outcome> run(Reader reader) {
    List<Outcome> outcomes = List.of();
    for (long budget : BUDGETS) {
      outcomes = round(reader, budget);
      if (outcomes.getFirst().progress() != Progress.NONE) {
        break;
      }
    }
    return outcomes;
  }

  private List<Outcome> round(Reader reader, long budget) {
    List<Outcome> outcomes = new ArrayList<>();
    long allowed = budget;
    for (Candidate candidate : candidates) {
      Outcome outcome = attempt(candidate, reader.lend(), allowed);
      if (outcome.progress() == Progress.FINISHED) {
        allowed = Math.min(allowed, 2 * outcome.examined() + 1);
      }
      boolean best = outcomes.isEmpty() || outcome.beats(outcomes.getFirst());
      outcomes.add(best ? 0 : outcomes.size(), outcome);
    }
    return outcomes;
  }

  private Outcome attempt(Candidate candidate, Reader reader, long budget) {
    reader.after(
        budget,
        () -> {
          throw new OutOfWork();
        });
    Stage stage = candidate.rows().open(reader);
    Progress progress;
    try (stage) {
      progress = advance(stage, candidate);
    } catch (OutOfWork stopped) {
      progress = Progress.NONE;
    }
    return new Outcome(candidate, progress, stage.stats().advanced, reader.examined(), stage);
  }

  private Progress advance(Stage stage, Candidate candidate) {
    Row row = new Row();
    long enough = enough(candidate);
    for (long results = 0; results < enough; results++) {
      if (!stage.next(row)) {
        return Progress.FINISHED;
      }
    }
    return candidate.ordered() && enough == wanted ? Progress.FINISHED : Progress.BATCH;
  }
}
