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
 * neither; among equals the least work wins. While none gets that far, the budget grows.
 *
 * <p>A plan that has to find all matching documents does not read them to find out what that costs:
 * its keys tell.
 */
final class PlanTrial {
  /** Each budget is so many times the one before. */
  static final int GROWTH = 4;

  private static final long FIRST_BUDGET = 250;
  private static final long LAST_BUDGET = 16_000;

  /** The first for a choice that no cache keeps, such as that in a branch of an {@code $or}. */
  private static final long FIRST_UNCACHED_BUDGET = 16;

  private static final int FIRST_BATCH = 101;

  /** What a sort, a scan of the collection or a change of plans adds to the cost. */
  private static final double HANDICAP = 1.25;

  /** The cost of a document, in keys. */
  private static final double DOCUMENT = 1.5;

  /** How far a plan got, from worst to best. */
  enum Progress {
    NONE,
    BATCH,
    FINISHED
  }

  /**
   * The trial of one plan.
   *
   * @param results the rows that it found; 0 if it only counted
   * @param examined the keys that it read
   * @param cost the lower, the better
   * @param stage what is left of it: closed, with its statistics; null if nothing was tried
   */
  record Outcome(
      Candidate candidate,
      Progress progress,
      long results,
      long examined,
      double cost,
      Stage stage) {
    /** The cost of what it has examined. */
    double spent() {
      return stage.keysExamined() + DOCUMENT * stage.docsExamined();
    }

    boolean isDecided() {
      return progress != Progress.NONE;
    }

    /** Whether the query cannot take more than this trial has. */
    boolean isFinal() {
      return progress == Progress.FINISHED && !candidate.hopesToEndEarly();
    }

    /** Earlier candidates are likely to be better, so a later one has to be ahead. */
    boolean beats(Outcome earlier) {
      int order = progress.compareTo(earlier.progress);
      boolean blind = !isDecided() && results + earlier.results == 0;
      return order == 0 ? !blind && cost < earlier.cost : order > 0;
    }
  }

  private final List<Candidate> candidates;
  private final boolean anyOrdered;
  private final boolean readsDocuments;
  private final boolean judgesWhole;

  /** The rows that the query has returned, whose documents only some plans would read again. */
  private final long returned;

  /** The candidates that find rows without documents; null until that is asked. */
  private List<Candidate> ofKeys;

  /** A budget with which no plan finishes. */
  private long tooLittle;

  /**
   * Prepares a trial.
   *
   * @param readsDocuments whether all plans run as they are, so that their statistics can be shown
   * @param judgesWhole whether a first batch counts only if no plan finishes with the last budget
   */
  PlanTrial(List<Candidate> candidates, boolean readsDocuments, boolean judgesWhole) {
    this(candidates, readsDocuments, judgesWhole, 0);
  }

  /** A trial in which a plan has to finish. */
  PlanTrial(List<Candidate> candidates) {
    this(candidates, false, true, 0);
  }

  private PlanTrial(
      List<Candidate> candidates, boolean readsDocuments, boolean judgesWhole, long returned) {
    this.judgesWhole = judgesWhole;
    this.returned = returned;
    this.candidates = candidates;
    this.anyOrdered = candidates.stream().anyMatch(Candidate::ordered);
    this.readsDocuments = readsDocuments;
  }

  /**
   * For how many of the rows that a plan has found every other plan has to do as much.
   *
   * @param documents those that it has read for them
   */
  long neededOf(Candidate candidate, long rows, long documents) {
    long needed = anyOrdered ? Math.min(rows, candidate.window().likely().wanted()) : rows;
    if (ofKeys == null) {
      ofKeys = candidates.stream().filter(Candidate::findsSomeByKeys).toList();
    }
    for (Candidate rival : documents < rows ? List.<Candidate>of() : ofKeys) {
      needed = Math.min(needed, rival.fetchesLate() ? rival.window().likely().returnedOf(rows) : 0);
    }
    return needed;
  }

  /** A plan that needs no sort, or null. */
  Candidate ordered() {
    return candidates.stream().filter(Candidate::ordered).findFirst().orElse(null);
  }

  /** Whether a plan's only rival has to read the whole collection. */
  boolean hasOnlyScanAsRival(Candidate running) {
    return candidates.size() == 2 && hasScanAsRival(running);
  }

  /** Whether one of a plan's rivals has to read the whole collection. */
  boolean hasScanAsRival(Candidate running) {
    Candidate last = candidates.getLast();
    return last != running && last.isScan() && !last.endsEarly();
  }

  /** The rows after which a plan has shown its worth; a sort returns none while its rivals do. */
  long firstBatch(Candidate candidate) {
    return anyOrdered && !candidate.ordered() ? Long.MAX_VALUE : FIRST_BATCH;
  }

  /**
   * Tries the plans until one finishes or fills a first batch.
   *
   * @param reader lends its snapshot
   * @param running the plan that is at work, or null
   * @return an outcome for each candidate, that of the winner first
   */
  List<Outcome> begin(Reader reader, Candidate running) {
    if (!judgesWhole) {
      return !anyOrdered || candidates.getFirst().window().likely().wanted() > FIRST_BATCH
          ? grow(reader, running, Progress.FINISHED, Progress.BATCH)
          : grow(reader, running, Progress.FINISHED);
    }
    List<Outcome> outcomes = grow(reader, running, Progress.FINISHED);
    if (outcomes.getFirst().isDecided()) {
      return outcomes;
    }
    tooLittle = LAST_BUDGET;
    return ScanSample.correct(grow(reader, running, Progress.BATCH), reader);
  }

  /** Whether another plan than a scan finishes with half as many keys as that has documents. */
  boolean hasShortRival(Reader reader, Candidate scan) {
    List<Candidate> rivals = candidates.stream().filter(each -> each != scan).toList();
    return new PlanTrial(rivals)
        .attemptAll(reader, reader.records() / 2, Progress.FINISHED, null).stream()
            .anyMatch(Outcome::isDecided);
  }

  /** Rounds with ever more budget, until a plan reaches one of the goals. */
  private List<Outcome> grow(Reader reader, Candidate running, Progress... goals) {
    List<Outcome> outcomes = null;
    for (long budget = FIRST_BUDGET; budget <= LAST_BUDGET; budget *= GROWTH) {
      for (Progress goal : goals) {
        outcomes = round(reader, budget, goal, running);
        if (outcomes.getFirst().isDecided()) {
          return outcomes;
        }
      }
    }
    return outcomes;
  }

  /**
   * Looks for a plan that does the whole query with about as much as one has spent on a part.
   *
   * @param documents those that it has read for the keys that it has spent
   */
  Outcome challenge(
      Reader reader, Candidate running, long spent, long documents, long returnedRows) {
    Outcome undecided = new Outcome(running, Progress.NONE, 0, spent, 0, null);
    if (GROWTH * spent <= tooLittle) {
      return undecided;
    }
    boolean isReadOn =
        running.hopesToEndEarly() && returnedRows >= running.window().likely().wanted();
    if (spent < LAST_BUDGET && !isReadOn) {
      return new PlanTrial(candidates, false, true, returnedRows)
          .round(reader, GROWTH * spent, Progress.FINISHED, running)
          .getFirst();
    }
    // a long query is not run twice: only a rival that needs less than was spent is worth a change
    boolean endsBeforeScan = !isReadOn && !running.mayRepeatDocuments() && spent < reader.records();
    List<Candidate> rivals =
        candidates.stream()
            .filter(each -> each != running && !(isReadOn && each.endsEarly()))
            .filter(each -> !(endsBeforeScan && each.isScan() && !each.endsEarly()))
            .toList();
    if (rivals.isEmpty()) {
      return undecided;
    }
    long worth = spent + (long) (DOCUMENT * documents);
    Outcome best = new PlanTrial(rivals).round(reader, worth, Progress.FINISHED, null).getFirst();
    // while little is spent, the rival's keys tell enough; a scan examines nothing else
    boolean byKeys = spent < LAST_BUDGET || best.candidate().isScan();
    return best.spent() <= worth || (byKeys && best.examined() <= spent) ? best : undecided;
  }

  /** How much more a plan may examine beyond a later limit before it is challenged again. */
  static long untilNextChallenge(long spent) {
    return spent < LAST_BUDGET ? spent / 2 + 1 : spent;
  }

  /** The outcomes with the plan first that would end the query, if it ran and were watched. */
  List<Outcome> foresee(Reader reader) {
    List<Outcome> first = begin(reader, null);
    Outcome best = first.getFirst();
    long needed = neededOf(best.candidate(), best.results(), best.stage().docsExamined());
    boolean wastes = best.examined() > needed + 1;
    long budget = GROWTH * Math.max(FIRST_BUDGET, tooLittle);
    long last = wastes ? GROWTH * LAST_BUDGET : LAST_BUDGET;
    for (; best.progress() != Progress.FINISHED && budget <= last; budget *= GROWTH) {
      List<Outcome> later = round(reader, budget, Progress.FINISHED, best.candidate());
      if (later.getFirst().isDecided()) {
        return later.getFirst().candidate() == best.candidate() ? first : later;
      }
    }
    return first;
  }

  /** The plan that finishes with the least work; the first if all need much. */
  Candidate cheapest(Reader reader) {
    Outcome best = null;
    for (long budget = FIRST_UNCACHED_BUDGET; budget <= 2 * LAST_BUDGET; budget *= GROWTH) {
      best = round(reader, budget, Progress.FINISHED, null).getFirst();
      if (best.isDecided()) {
        break;
      }
    }
    return best.candidate();
  }

  /** A plan that reads no documents may need more keys than the budget, and yet be the cheapest. */
  private List<Outcome> round(Reader reader, long budget, Progress goal, Candidate running) {
    List<Outcome> outcomes = attemptAll(reader, budget, goal, running);
    Outcome best = outcomes.getFirst();
    boolean close =
        best.progress() == Progress.FINISHED
            && best.cost() > budget
            && outcomes.stream().anyMatch(each -> !each.isDecided() && each.spent() < best.cost());
    return close ? attemptAll(reader, (long) best.cost(), goal, running) : outcomes;
  }

  private List<Outcome> attemptAll(Reader reader, long budget, Progress goal, Candidate running) {
    List<Candidate> inTurn = new ArrayList<>(candidates);
    if (running != null) {
      inTurn.removeIf(each -> each == running);
      inTurn.addFirst(running);
    }
    List<Outcome> outcomes = new ArrayList<>();
    long allowed = budget;
    for (Candidate candidate : inTurn) {
      Outcome outcome =
          attempt(candidate, reader.lend(), allowed, goal, running != null && candidate != running);
      if (outcome.progress() == Progress.FINISHED) {
        allowed = Math.min(allowed, Math.max(outcome.examined(), (long) outcome.cost()) + 1);
      }
      boolean best = outcomes.isEmpty() || outcome.beats(outcomes.getFirst());
      outcomes.add(best ? 0 : outcomes.size(), outcome);
    }
    return outcomes;
  }

  private Outcome attempt(
      Candidate candidate, Reader reader, long budget, Progress goal, boolean isChange) {
    boolean counts = goal == Progress.FINISHED && !candidate.endsEarly() && !readsDocuments;
    long allowed =
        counts ? budget : Math.min(budget, Math.max(GROWTH * LAST_BUDGET, budget / GROWTH));
    boolean hopeless = counts && candidate.isScan() && reader.records() > budget;
    reader.after(
        hopeless ? 0 : allowed,
        () -> {
          throw new OutOfWork();
        });
    Stage stage = (counts ? candidate.rows().counting() : candidate.rows()).open(reader);
    Attempt attempt = new Attempt();
    try (stage) {
      attempt.run(stage, candidate, goal);
    } catch (OutOfWork stopped) {
      // it has made no progress
    }
    reader.operation().tried(stage.keysExamined() + stage.docsExamined());
    Progress progress = attempt.progress;
    long rows = stage.stats().advanced;
    long results = counts ? 0 : rows;
    // for a sort with a limit, the first rows do not tell how few documents are read in the end
    boolean fetches =
        candidate.fetchesLate()
            && (progress == Progress.FINISHED
                || candidate.ordered()
                || candidate.window().likely().limit() == 0);
    long late =
        fetches
            ? Math.min(attempt.withoutDocument, candidate.window().likely().returnedOf(rows))
            : 0;
    // a covered plan reads the documents of nulls, which lie together at one end of its index
    long read = progress != Progress.FINISHED && candidate.isCovered() ? 0 : stage.docsExamined();
    long spared = Math.min(returned, isChange ? late : late + read);
    // the first keys are all of new documents, which later keys may repeat
    long repeats = progress != Progress.FINISHED && candidate.mayRepeatDocuments() ? rows : 0;
    double cost = 1 + stage.keysExamined() + repeats + DOCUMENT * (read + late - spared);
    cost *= isChange || candidate.isScan() || (anyOrdered && !candidate.ordered()) ? HANDICAP : 1;
    cost /= progress == Progress.NONE ? results + 1 : 1;
    return new Outcome(candidate, progress, results, reader.examined(), cost, stage);
  }

  /** How far one plan gets. */
  private final class Attempt {
    private Progress progress = Progress.NONE;
    private long withoutDocument;

    void run(Stage stage, Candidate candidate, Progress goal) {
      Row row = new Row();
      long all = candidate.endsEarly() ? candidate.window().likely().wanted() : Long.MAX_VALUE;
      long enough = goal == Progress.BATCH ? Math.min(all, firstBatch(candidate)) : all;
      long results = 0;
      while (results < enough && stage.next(row)) {
        results++;
        withoutDocument += row.document == null ? 1 : 0;
      }
      progress = results < enough || enough == all ? Progress.FINISHED : Progress.BATCH;
    }
  }
}
