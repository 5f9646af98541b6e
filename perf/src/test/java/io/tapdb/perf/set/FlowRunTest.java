// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.harness.load.Targets;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class FlowRunTest {
  private static final int APPLY = 1000;

  /** A run of three seconds, of which two are evaluated. */
  private static FlowRun run(String strategy, double lag, double applied, int... slots) {
    FlowRun run = new FlowRun(strategy, 2, 1);
    run.add(new FlowRun.Sample(0.5, 99, 99, 0));
    run.add(new FlowRun.Sample(1.5, lag, lag, 100));
    run.add(new FlowRun.Sample(2.5, lag / 2, lag, 200));
    Histogram latencies = new Histogram(3);
    latencies.recordValue(5_000_000);
    run.ended(new FlowRun.Result(slots, latencies, applied));
    return run;
  }

  private static int[] slots(int... ofTheLastTwoSeconds) {
    int[] slots = new int[30];
    slots[0] = 12_345;
    for (int i = 10; i < slots.length; i++) {
      slots[i] = ofTheLastTwoSeconds[i % ofTheLastTwoSeconds.length];
    }
    return slots;
  }

  private static List<String> missed(FlowRun smooth, FlowRun classic) {
    Targets targets = new Targets(false);
    smooth.judge(targets, classic, APPLY);
    return targets.missed();
  }

  @Test
  void whatComesBeforeItHasSettledDoesNotCount() {
    FlowRun run = run("smooth", 1.5, APPLY, slots(90, 110));
    assertThat(run.perSecond()).isEqualTo(1000);
    assertThat(run.deviation()).isCloseTo(100, within(0.001));
    assertThat(run.max(FlowRun.Sample::lag)).isEqualTo(1.5);
  }

  @Test
  void eachTargetIsJudged() {
    FlowRun classic = run("classic", 3, APPLY, slots(0, 200));
    assertThat(missed(run("smooth", 1.9, 900, slots(90, 110)), classic)).isEmpty();
    assertThat(missed(run("smooth", 2, 900, slots(90, 110)), classic)).hasSize(1);
    assertThat(missed(run("smooth", 1.9, 899, slots(90, 110)), classic)).hasSize(1);
    assertThat(missed(run("smooth", 1.9, 900, slots(200, 0)), classic)).hasSize(1);
  }

  @Test
  void aRunWithoutSamplesMeetsNoTarget() {
    FlowRun blind = new FlowRun("smooth", 2, 1);
    assertThat(missed(blind, run("classic", 3, APPLY, slots(0, 200))))
        .anyMatch(line -> line.contains("lag"));
  }

  @Test
  void thePictureHasAColumnForEachTargetAndALineForEachRun() {
    FlowRun off = new FlowRun(FlowRun.OFF, 0, 1);
    off.add(new FlowRun.Sample(1, 5, 5, 10));
    off.ended(new FlowRun.Result(slots(500, 500), new Histogram(3), APPLY));
    FlowRun smooth = run("smooth", 1.5, APPLY, slots(90, 110));
    FlowRun classic = run("classic", 3, APPLY, slots(0, 200));
    String svg = new FlowPlot(List.of(off, classic, smooth), APPLY).svg();
    assertThat(svg).startsWith("<svg ").endsWith("</svg>\n").contains("(allowed: 2)");
    assertThat(svg.split("<polyline", -1)).hasSize(1 + 2 * 3);
    assertThat(svg).doesNotContain("NaN", "Infinity");
  }
}
