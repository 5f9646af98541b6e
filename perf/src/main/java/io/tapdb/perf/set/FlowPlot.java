// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.harness.load.BusyClients;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A chart of the runs: a column for each target lag, with the lag over time above and the writes
 * per second below.
 */
final class FlowPlot {
  private static final int WIDTH = 400;
  private static final int HEIGHT = 200;
  private static final int LEFT = 60;
  private static final int TOP = 60;
  private static final int GAP = 60;
  private static final int TICK_SECONDS = 10;
  private static final Map<String, String> COLOURS =
      Map.of(FlowRun.OFF, "#888888", "classic", "#d95f02", "smooth", "#1b9e77");

  private final List<FlowRun> runs;
  private final int apply;
  private final double seconds;
  private final Formatter svg = new Formatter(Locale.ROOT);

  /**
   * Draws those runs.
   *
   * @param applyPerSecond maximum rate at which the secondaries applied entries
   */
  FlowPlot(List<FlowRun> runs, int applyPerSecond) {
    this.runs = runs;
    this.apply = applyPerSecond;
    int slots = runs.stream().mapToInt(run -> run.pace().length).max().orElse(0);
    this.seconds = Math.max(1, slots / (double) BusyClients.SLOTS_PER_SECOND);
  }

  /** The frame of a chart, and the maximum of its scale. */
  private record Chart(int left, int top, double max) {
    double y(double value) {
      return top + HEIGHT * (1 - Math.clamp(value, 0, max) / max);
    }
  }

  String svg() {
    List<Integer> targets =
        runs.stream().map(FlowRun::targetSeconds).filter(each -> each > 0).distinct().toList();
    int width = LEFT + targets.size() * (WIDTH + LEFT);
    svg.format(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\""
            + " font-family=\"sans-serif\" font-size=\"12\">%n",
        width, TOP + 2 * (HEIGHT + GAP));
    svg.format("<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>%n");
    legend();
    for (int i = 0; i < targets.size(); i++) {
      column(LEFT + i * (WIDTH + LEFT), targets.get(i));
    }
    svg.format("</svg>%n");
    return svg.toString();
  }

  private void legend() {
    int x = LEFT;
    for (String strategy : List.of(FlowRun.OFF, "classic", "smooth")) {
      String colour = COLOURS.get(strategy);
      svg.format(
          "<text x=\"%d\" y=\"20\" fill=\"%s\" font-weight=\"bold\">%s</text>%n",
          x, colour, strategy);
      x += 70;
    }
    svg.format("<text x=\"%d\" y=\"20\">secondaries apply %,d writes a second</text>%n", x, apply);
  }

  private void column(int left, int target) {
    Chart lag = new Chart(left, TOP, 2.0 * target);
    frame(lag, "lag of a majority, s (allowed: " + target + ")", target);
    Chart pace = new Chart(left, TOP + HEIGHT + GAP, 4.0 * apply);
    frame(pace, "writes a second, by tenths of a second", apply);
    for (FlowRun run : runs) {
      if (run.targetSeconds() == 0 || run.targetSeconds() == target) {
        String colour = COLOURS.get(run.strategy());
        line(colour, lags(lag, run));
        line(colour, paces(pace, run));
      }
    }
  }

  /** Draws the frame with its scales and a reference line. */
  private void frame(Chart chart, String title, double marked) {
    int right = chart.left() + WIDTH;
    int bottom = chart.top() + HEIGHT;
    svg.format(
        "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"none\" stroke=\"#ccc\"/>%n",
        chart.left(), chart.top(), WIDTH, HEIGHT);
    svg.format("<text x=\"%d\" y=\"%d\">%s</text>%n", chart.left(), chart.top() - 6, title);
    for (double value : new double[] {0, marked, chart.max()}) {
      double y = chart.y(value);
      String place = "x=\"%d\" y=\"%.1f\" text-anchor=\"end\"";
      svg.format("<text " + place + ">%,.0f</text>%n", chart.left() - 5, y + 4, value);
    }
    double y = chart.y(marked);
    svg.format(
        "<line x1=\"%d\" x2=\"%d\" y1=\"%.1f\" y2=\"%.1f\" stroke=\"#999\""
            + " stroke-dasharray=\"4\"/>%n",
        chart.left(), right, y, y);
    for (int second = 0; second <= seconds; second += TICK_SECONDS) {
      String place = "x=\"%.1f\" y=\"%d\" text-anchor=\"middle\"";
      svg.format("<text " + place + ">%d s</text>%n", x(chart, second), bottom + 15, second);
    }
  }

  private double x(Chart chart, double second) {
    return chart.left() + WIDTH * Math.min(1, second / seconds);
  }

  private void line(String colour, String points) {
    svg.format("<polyline fill=\"none\" stroke=\"%s\" points=\"%s\"/>%n", colour, points);
  }

  private String lags(Chart chart, FlowRun run) {
    StringBuilder points = new StringBuilder();
    for (FlowRun.Sample look : run.looks()) {
      points.append(point(x(chart, look.second()), chart.y(look.lag())));
    }
    return points.toString();
  }

  private String paces(Chart chart, FlowRun run) {
    double[] pace = run.pace();
    StringBuilder points = new StringBuilder();
    for (int i = 0; i < pace.length; i++) {
      double second = (i + 0.5) / BusyClients.SLOTS_PER_SECOND;
      points.append(point(x(chart, second), chart.y(pace[i])));
    }
    return points.toString();
  }

  private static String point(double x, double y) {
    return String.format(Locale.ROOT, "%.1f,%.1f ", x, y);
  }
}
