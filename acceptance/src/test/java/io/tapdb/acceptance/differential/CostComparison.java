// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Sends requests to both servers, and judges TapDB's work and its answer. */
final class CostComparison implements CostTolerance.Probe {
  /**
   * How a request was judged.
   *
   * @param detail what both sides did, if that is a difference; else null
   */
  record Verdict(String name, String detail) {
    boolean differs() {
      return detail != null;
    }

    /** Whether both servers have answered, and TapDB's cost is in the bound without any excuse. */
    boolean isWithinBound() {
      return name.equals(ALIKE) || name.equals(CHEAPER);
    }
  }

  private static final String ALIKE = "like MongoDB";
  private static final String CHEAPER = "far cheaper";
  private static final int TIME_IS_UP = 50;

  /**
   * It takes two fields of one array for two arrays, chooses an index that it cannot use, and fails
   * at a negated {@code $expr}.
   */
  private static final Pattern FAULTS_OF_MONGODB =
      Pattern.compile(
          "parallel arrays|on multikey paths cannot use an index|invert inexact bounds");

  private static final int SETTLED_RUN = 10;

  private final ProfiledServer mongod;
  private final ProfiledServer tapdb;
  private final Set<Workload.Index> hidden = new HashSet<>();
  private List<Workload.Index> indexes = List.of();
  private long documents;
  private long costliestOfShape;

  CostComparison(ProfiledServer mongod, ProfiledServer tapdb) {
    this.mongod = mongod;
    this.tapdb = tapdb;
  }

  /** Replaces all data, and returns the indexes that do not conflict with earlier ones. */
  List<Workload.Index> load(Workload workload) {
    mongod.clear();
    tapdb.clear();
    indexes = workload.indexes().stream().filter(mongod::create).toList();
    assertThat(indexes).allMatch(tapdb::create);
    documents = workload.shop().collections().values().stream().mapToLong(List::size).sum();
    mongod.fill(workload.shop());
    tapdb.fill(workload.shop());
    return indexes;
  }

  void hide(Workload.Index index, boolean isHidden) {
    mongod.hide(index, isHidden);
    tapdb.hide(index, isHidden);
    if (isHidden) {
      hidden.add(index);
    } else {
      hidden.remove(index);
    }
  }

  /** The requests from now on differ only in their constants. */
  void beginShape() {
    costliestOfShape = 0;
  }

  /** Judges the last request, after the others have filled empty plan caches. */
  Verdict replay(List<BsonDocument> requests, boolean checksAnswer) {
    mongod.forgetPlans();
    tapdb.forgetPlans();
    beginShape();
    for (BsonDocument earlier : requests.subList(0, requests.size() - 1)) {
      mongod.run(earlier);
      remember(tapdb.measure(earlier).cost());
    }
    return judge(requests.getLast(), checksAnswer);
  }

  /**
   * Runs a request.
   *
   * @param checksAnswer false saves a scan of the collection
   */
  Verdict judge(BsonDocument request, boolean checksAnswer) {
    ProfiledServer.Outcome expected = mongod.measure(request);
    int code = Answers.code(expected.reply());
    if (code == ProfiledServer.TOO_LARGE || code == TIME_IS_UP) {
      return new Verdict("too large", null);
    }
    if (code != 0 && FAULTS_OF_MONGODB.matcher(expected.reply().toJson()).find()) {
      return new Verdict("refused by MongoDB", null);
    }
    ProfiledServer.Outcome found = tapdb.measure(request);
    Query query = new Query(request);
    if (code != 0 || Answers.code(found.reply()) != 0) {
      return code == Answers.code(found.reply())
          ? new Verdict("same error " + code, null)
          : wrong("MongoDB's", query, expected.reply(), found);
    }
    Results results = new Results(query);
    if (checksAnswer) {
      BsonDocument scanned = tapdb.run(query.scanning());
      if (!results.agree(scanned, found.reply()) || !matches(query, results, found.reply())) {
        return wrong("a scan's", query, scanned, found);
      }
    }
    if (!results.agreeButForNulls(expected.reply(), found.reply())) {
      return results.agree(mongod.run(query.scanning()), found.reply())
              || results.agree(withoutIndexes(request), found.reply())
          ? new Verdict("MongoDB's plan changes its answer", null)
          : wrong("MongoDB's", query, expected.reply(), found);
    }
    Verdict verdict =
        found.cost().triesTooMuchBeside(expected.cost(), indexes.size())
            ? excess("trials", query, expected.cost(), found.cost())
            : judge(query, expected.cost(), found.cost());
    remember(found.cost());
    return verdict;
  }

  private void remember(Cost cost) {
    costliestOfShape = Math.max(costliestOfShape, cost.examined());
  }

  /**
   * Judges the tenth run of a request, whose planning counts as work. The plans are forgotten
   * afterwards, since MongoDB has not had these runs.
   */
  Verdict judgeSettled(BsonDocument request) {
    Cost expected = mongod.measure(request).cost();
    tapdb.forgetPlans();
    beginShape();
    BsonDocument first = tapdb.run(request);
    IntStream.range(2, SETTLED_RUN).forEach(run -> tapdb.run(request));
    ProfiledServer.Outcome found = tapdb.measure(request);
    Query query = new Query(request);
    Verdict verdict;
    if (Answers.code(found.reply()) != 0 || !new Results(query).agree(first, found.reply())) {
      verdict = wrong("the first run's", query, first, found);
    } else if (found.cost().plansTooMuch()) {
      verdict = excess("planning", query, expected, found.cost());
    } else {
      verdict = judge(query, expected, found.cost().withPlanning());
    }
    tapdb.forgetPlans();
    return new Verdict(verdict.name() + ", tenth run", verdict.detail());
  }

  /** Judges a {@link LongRun} of these requests, which only TapDB gets. */
  Verdict judgeRun(List<BsonDocument> requests) {
    LongRun run = LongRun.of(requests, tapdb);
    return run.sticks()
        ? new Verdict(LongRun.STICKS, "  " + run)
        : new Verdict(run.plans() > 1 ? "long run with rivals" : "long run of one plan", null);
  }

  /** Runs a request on both servers until they trust its plan. */
  void settle(BsonDocument request) {
    for (int run = 1; run < SETTLED_RUN; run++) {
      int code = Answers.code(mongod.run(request));
      if (code != 0) {
        return;
      }
      tapdb.run(request);
    }
  }

  /** MongoDB's reply from scans alone. A hint does not reach a union or a join. */
  private BsonDocument withoutIndexes(BsonDocument request) {
    List<Workload.Index> visible = indexes.stream().filter(not(hidden::contains)).toList();
    visible.forEach(index -> mongod.hide(index, true));
    BsonDocument reply = mongod.run(request);
    visible.forEach(index -> mongod.hide(index, false));
    return reply;
  }

  private Verdict judge(Query query, Cost expected, Cost found) {
    Optional<String> excess = found.excessOver(expected);
    if (excess.isEmpty()) {
      return new Verdict(expected.excessOver(found).isEmpty() ? ALIKE : CHEAPER, null);
    }
    return CostTolerance.covering(new CostTolerance.Excess(query, expected, found, this))
        .map(quote -> new Verdict(quote, null))
        .orElseGet(() -> excess(excess.get(), query, expected, found));
  }

  private static Verdict excess(String what, Query query, Cost expected, Cost found) {
    return new Verdict(
        "%s of %s: %s against %s".formatted(what, query.kind(), found.stages(), expected.stages()),
        "  MongoDB: " + expected + "\n  TapDB:   " + found);
  }

  /** Whether a {@code find} that may choose among its matches has returned only such, once each. */
  private boolean matches(Query query, Results results, BsonDocument reply) {
    BsonArray rows = Results.rows(reply);
    if (results.hasFixedRows()
        || !query.command().equals("find")
        || rows.isEmpty()
        || !rows.getFirst().asDocument().containsKey("_id")) {
      return true;
    }
    BsonArray ids = new BsonArray(rows.stream().map(row -> row.asDocument().get("_id")).toList());
    BsonDocument chosen = new BsonDocument("_id", new BsonDocument("$in", ids));
    BsonDocument scan = new Query(query.unlimited()).scanning();
    scan.put("filter", new BsonDocument("$and", new BsonArray(List.of(chosen, query.filter()))));
    return Results.counted(Results.rows(tapdb.run(scan))).equals(Results.counted(rows));
  }

  private static Verdict wrong(
      String whose, Query query, BsonDocument expected, ProfiledServer.Outcome found) {
    return new Verdict(
        "answer of %s: not %s, code %d against %d"
            .formatted(query.kind(), whose, Answers.code(found.reply()), Answers.code(expected)),
        "  expected: %s\n  TapDB:    %s; %s"
            .formatted(
                brief(expected, found.reply()), brief(found.reply(), expected), found.cost()));
  }

  /** The number of rows, and the first that the other reply lacks. */
  private static String brief(BsonDocument reply, BsonDocument other) {
    Set<BsonValue> others = new HashSet<>(Results.rows(other));
    BsonArray rows = Results.rows(reply);
    String own =
        rows.stream()
            .filter(row -> !others.contains(row))
            .findFirst()
            .map(row -> ", with " + Values.text(row))
            .orElse("");
    return Answers.code(reply) == 0
        ? "%d rows%.400s".formatted(rows.size(), own)
        : Answers.message(reply);
  }

  @Override
  public long count(BsonDocument count) {
    return mongod.run(new Query(count).scanning()).getNumber("n").longValue();
  }

  @Override
  public List<BsonDocument> indexes() {
    return indexes.stream().map(Workload.Index::definition).toList();
  }

  @Override
  public long documents() {
    return documents;
  }

  @Override
  public long costliestOfShape() {
    return costliestOfShape;
  }

  @Override
  public boolean costsTooMuchWithoutCache(BsonDocument request) {
    tapdb.forgetPlans();
    return costsTooMuch(request);
  }

  @Override
  public Cost costOnNode(BsonDocument request) {
    return tapdb.measure(request).cost();
  }

  @Override
  public Cost costOnMongodWithoutCache(BsonDocument request) {
    mongod.forgetPlans();
    return mongod.measure(request).cost();
  }

  @Override
  public boolean costsTooMuch(BsonDocument request) {
    return costOnNode(request).excessOver(mongod.measure(request).cost()).isPresent();
  }
}
