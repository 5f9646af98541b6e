// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/** Compares the workloads of seeds, and keeps shrunk examples of each kind of difference. */
final class CostSearch {
  private static final int MAX_SHRINK_ATTEMPTS = 150;
  private static final Duration FREE_SHRINKING = Duration.ofSeconds(10);

  /** What keeps a join small or an update without effect, and must outlast shrinking. */
  private static final Pattern GUARD =
      Pattern.compile("\\$match: \\{_id: \\{\\$gte: \\d+, \\$lte|\\$unset: \\{absent");

  /** Shrinking can make a join large in other ways. */
  private static final BsonInt32 MAX_MILLIS_OF_ATTEMPT = new BsonInt32(1000);

  /** Of so many shapes, one is also judged by its tenth run. */
  private static final int SETTLED_EVERY = 8;

  /** For so many shapes, one more gets a {@link LongRun}. */
  private static final int SHAPES_PER_RUN = 40;

  /** The requests of one shape, up to the one that differs. */
  private record Finding(List<BsonDocument> requests, CostComparison.Verdict verdict) {}

  private final CostComparison comparison;
  private final int examplesPerKind;
  private final Map<String, Integer> passed = new TreeMap<>();
  private final Map<String, Integer> differences = new TreeMap<>();
  private final Map<String, Integer> shown = new HashMap<>();
  private final Consumer<String> examples;

  /** Shrinking may take half as long as searching. */
  private long nanosToShrink = FREE_SHRINKING.toNanos();

  CostSearch(CostComparison comparison, int examplesPerKind, Consumer<String> examples) {
    this.examples = examples;
    this.comparison = comparison;
    this.examplesPerKind = examplesPerKind;
  }

  /** Loads the collections of a seed, and judges the requests of its first shapes. */
  void compare(long seed, String rule, int shapes) {
    try {
      long start = System.nanoTime();
      Workload workload = new Workload(seed);
      List<Workload.Index> indexes = comparison.load(workload);
      List<Finding> findings = new ArrayList<>();
      for (int shape = 0; shape < shapes; shape++) {
        List<BsonDocument> requests = workload.nextShape(rule);
        if (requests.size() > 1 && shape % 2 == 0) {
          comparison.settle(requests.getFirst());
        }
        judge(requests, shape % SETTLED_EVERY == 1).ifPresent(findings::add);
      }
      for (int run = 0; run < shapes / SHAPES_PER_RUN; run++) {
        judgeRun(workload.nextRun(rule, LongRun.REQUESTS), seed);
      }
      nanosToShrink += (System.nanoTime() - start) / 2;
      // only now, since shrinking changes the plan caches
      findings.sort(Comparator.comparing(finding -> !isAboutAnswer(finding)));
      findings.forEach(finding -> keep(finding, seed, indexes));
    } catch (RuntimeException | AssertionError failure) {
      throw new AssertionError("failed with -Dseed=" + seed + " after\n" + report(), failure);
    }
  }

  private Optional<Finding> judge(List<BsonDocument> requests, boolean settles) {
    comparison.beginShape();
    for (int i = 0; i < requests.size(); i++) {
      CostComparison.Verdict verdict = comparison.judge(requests.get(i), true);
      if (settles && i == requests.size() - 1 && verdict.isWithinBound()) {
        passed.merge(verdict.name(), 1, Integer::sum);
        verdict = comparison.judgeSettled(requests.get(i));
      }
      (verdict.differs() ? differences : passed).merge(verdict.name(), 1, Integer::sum);
      if (verdict.differs()) {
        return Optional.of(new Finding(requests.subList(0, i + 1), verdict));
      }
    }
    return Optional.empty();
  }

  private void judgeRun(List<BsonDocument> requests, long seed) {
    CostComparison.Verdict verdict = comparison.judgeRun(requests);
    (verdict.differs() ? differences : passed).merge(verdict.name(), 1, Integer::sum);
    if (verdict.differs()) {
      Finding first = new Finding(requests.subList(0, 1), verdict);
      examples.accept(verdict.name() + ", with -Dseed=" + seed + "\n" + text(first));
    }
  }

  boolean hasStickingPlan() {
    return differences.containsKey(LongRun.STICKS);
  }

  private static boolean isAboutAnswer(Finding finding) {
    return finding.verdict.name().startsWith("answer");
  }

  /** Without time to shrink, only the first of a kind is shown, as it is. */
  private void keep(Finding finding, long seed, List<Workload.Index> indexes) {
    String kind = finding.verdict.name();
    if (shown.getOrDefault(kind, 0) >= (nanosToShrink > 0 ? examplesPerKind : 1)) {
      return;
    }
    shown.merge(kind, 1, Integer::sum);
    long start = System.nanoTime();
    String example = nanosToShrink > 0 ? shrunk(finding, indexes) : unshrunk(finding, "no time");
    nanosToShrink -= System.nanoTime() - start;
    examples.accept(kind + ", with -Dseed=" + seed + "\n" + example);
  }

  private String shrunk(Finding finding, List<Workload.Index> indexes) {
    Optional<Finding> again =
        repeated(finding, List.of(finding.requests.getLast()))
            .or(() -> repeated(finding, finding.requests));
    if (again.isEmpty()) {
      return unshrunk(finding, "needs the plans of other runs");
    }
    List<BsonDocument> requests =
        Shrinker.shrink(
            again.get().requests, MAX_SHRINK_ATTEMPTS, part -> repeated(finding, part).isPresent());
    Finding least = repeated(finding, requests).orElse(again.get());
    List<Workload.Index> needed = new ArrayList<>(indexes);
    String text = Values.text(new BsonArray(least.requests));
    needed.removeIf(
        index ->
            !text.contains(index.collection())
                && !index.collection().equals("orders")
                && !text.contains("united"));
    List<Workload.Index> hidden = new ArrayList<>();
    for (Workload.Index index : List.copyOf(needed)) {
      comparison.hide(index, true);
      Optional<Finding> without = repeated(finding, least.requests);
      if (without.isPresent()) {
        least = without.get();
        needed.remove(index);
        hidden.add(index);
      } else {
        comparison.hide(index, false);
      }
    }
    hidden.forEach(index -> comparison.hide(index, false));
    return "  indexes: " + needed + "\n" + text(least);
  }

  /** The difference of these requests, if it is of the same kind. */
  private Optional<Finding> repeated(Finding finding, List<BsonDocument> requests) {
    if (requests.stream().anyMatch(each -> hasLostItsGuard(each, finding))) {
      return Optional.empty();
    }
    List<BsonDocument> limited =
        requests.stream()
            .map(each -> each.clone().append("maxTimeMS", MAX_MILLIS_OF_ATTEMPT))
            .toList();
    return Optional.of(comparison.replay(limited, isAboutAnswer(finding)))
        .filter(verdict -> verdict.name().equals(finding.verdict.name()))
        .map(verdict -> new Finding(requests, verdict));
  }

  private static boolean hasLostItsGuard(BsonDocument request, Finding finding) {
    return GUARD.matcher(Values.text(finding.requests.getLast())).find()
        && !GUARD.matcher(Values.text(request)).find();
  }

  private static String unshrunk(Finding finding, String reason) {
    return "  not shrunk (%s), request %d of its shape\n".formatted(reason, finding.requests.size())
        + text(new Finding(List.of(finding.requests.getLast()), finding.verdict));
  }

  private static String text(Finding finding) {
    return finding.requests.stream()
            .map(request -> "  %.900s\n".formatted(Values.text(request)))
            .collect(Collectors.joining())
        + finding.verdict.detail();
  }

  boolean hasWrongAnswer() {
    return differences.keySet().stream().anyMatch(kind -> kind.startsWith("answer"));
  }

  long requests() {
    return sum(passed) + excesses();
  }

  /** The requests that differ, and that no {@link CostTolerance} covers. */
  long excesses() {
    return sum(differences);
  }

  private static int sum(Map<String, Integer> verdicts) {
    return verdicts.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** How many requests were judged in which way. */
  String report() {
    return excesses()
        + " of "
        + requests()
        + " requests differ: "
        + passed
        + differences.entrySet().stream()
            .map(kind -> "\n" + kind.getValue() + " x " + kind.getKey())
            .collect(Collectors.joining());
  }
}
