// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.perf.product.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;

/** One line of the comparison: what is measured, on which data, and what is wanted of TapDB. */
final class Row {
  /** How the cost of a sample is shown. */
  enum Unit {
    PER_SECOND,
    SECONDS,
    MEGABYTES
  }

  /** An earlier row, and the share of TapDB's speed there that is wanted here, if any. */
  record Baseline(Row row, OptionalDouble share) {}

  private final String name;
  private final Unit unit;
  private final Measure measure;
  private final List<Data> needs = new ArrayList<>();
  private Settings.Pace pace;
  private double goal = 1;
  private boolean judgesP99;
  private Function<Side, List<Answer>> answers;
  private Baseline baseline;

  Row(String name, Unit unit, Settings.Pace pace, Measure measure) {
    this.name = name;
    this.unit = unit;
    this.pace = pace;
    this.measure = measure;
  }

  /** Sets the least speed, or for memory the least saving, as a multiple of MongoDB's. */
  Row withGoal(double multiple) {
    goal = multiple;
    return this;
  }

  /** Wants a 99th percentile of the latency that is no worse than MongoDB's. */
  Row withP99Goal() {
    judgesP99 = true;
    return this;
  }

  Row needing(Data... data) {
    needs.addAll(List.of(data));
    return this;
  }

  Row paced(Settings.Pace other) {
    pace = other;
    return this;
  }

  /** Wants the same answers from both sides. */
  Row answering(Function<Side, List<Answer>> asked) {
    answers = asked;
    return this;
  }

  /** Also reports TapDB's speed as a share of its own in an earlier row. */
  Row against(Row earlier, OptionalDouble share) {
    baseline = new Baseline(earlier, share);
    return this;
  }

  String name() {
    return name;
  }

  Unit unit() {
    return unit;
  }

  Measure measure() {
    return measure;
  }

  List<Data> needs() {
    return List.copyOf(needs);
  }

  Settings.Pace pace() {
    return pace;
  }

  double goal() {
    return goal;
  }

  boolean judgesP99() {
    return judgesP99;
  }

  Optional<Function<Side, List<Answer>>> answers() {
    return Optional.ofNullable(answers);
  }

  Optional<Baseline> baseline() {
    return Optional.ofNullable(baseline);
  }
}
