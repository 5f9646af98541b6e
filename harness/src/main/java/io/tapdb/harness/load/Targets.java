// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bson.Document;

/** The targets of a benchmark and whether a run has met them. */
public final class Targets {
  private static final int MISSED_CODE = 1;
  private static final int VOID_CODE = 2;

  private enum Outcome {
    MET,
    MISSED,
    /** The run is inconclusive. */
    VOID
  }

  /**
   * One target.
   *
   * @param anywhere whether it applies on any machine, however busy
   */
  private record Verdict(
      String target, String wanted, String measured, Outcome outcome, boolean anywhere) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT, "  %-6s  %-62s  %s (target: %s)", outcome, target, measured, wanted);
    }
  }

  private final boolean trial;
  private final List<Verdict> verdicts = new ArrayList<>();

  /**
   * No targets yet.
   *
   * @param trial whether to check only the targets that apply on any machine
   */
  public Targets(boolean trial) {
    this.trial = trial;
  }

  /** A value that must not exceed the target. */
  public void atMost(String target, double max, double measured, String unit) {
    judge(target, "at most " + text(max) + unit, measured <= max, text(measured) + unit);
  }

  /** A value that must be below the target. */
  public void below(String target, double bound, double measured, String unit) {
    judge(target, "below " + text(bound) + unit, measured < bound, text(measured) + unit);
  }

  /** A value that must not be below the target. */
  public void atLeast(String target, double min, double measured, String unit) {
    judge(target, "at least " + text(min) + unit, measured >= min, text(measured) + unit);
  }

  /** Another condition that depends on the machine. */
  public void judge(String target, String wanted, boolean met, String measured) {
    Outcome outcome = met ? Outcome.MET : Outcome.MISSED;
    verdicts.add(new Verdict(target, wanted, measured, outcome, false));
  }

  /** A condition that must hold on any machine. */
  public void condition(String target, boolean isSo, String measured) {
    verdicts.add(
        new Verdict(target, "always", measured, isSo ? Outcome.MET : Outcome.MISSED, true));
  }

  /** A target that this run cannot judge, because of the machine or the options. */
  public void inconclusive(String target, String wanted, String why) {
    verdicts.add(new Verdict(target, wanted, why, Outcome.VOID, false));
  }

  /** Formats a value: large ones as whole numbers, small ones with two decimals. */
  private static String text(double figure) {
    boolean whole = figure == Math.rint(figure) || Math.abs(figure) >= 1000;
    return String.format(Locale.ROOT, whole ? "%,.0f" : "%,.2f", figure);
  }

  /** One line per target. */
  public List<String> lines() {
    return verdicts.stream().map(Verdict::toString).toList();
  }

  /** One line per missed target. */
  public List<String> missed() {
    return counted(Outcome.MISSED).map(Verdict::toString).toList();
  }

  private Stream<Verdict> counted(Outcome outcome) {
    return verdicts.stream()
        .filter(each -> each.outcome() == outcome && (each.anywhere() || !trial));
  }

  public List<Document> toDocuments() {
    return verdicts.stream()
        .map(
            each ->
                new Document("target", each.target())
                    .append("wanted", each.wanted())
                    .append("measured", each.measured())
                    .append("outcome", each.outcome().name().toLowerCase(Locale.ROOT)))
        .toList();
  }

  /** The exit code: 1 if a target was missed, else 2 if one could not be judged. */
  public int exitCode() {
    if (counted(Outcome.MISSED).findAny().isPresent()) {
      return MISSED_CODE;
    }
    return counted(Outcome.VOID).findAny().isPresent() ? VOID_CODE : 0;
  }
}
