// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A bar for each row of a comparison, from MongoDB's speed to TapDB's, on a logarithmic scale. */
final class SpeedChart {
  /**
   * A row as {@link Lines#result} writes it, if both sides took part; not a line of its targets.
   */
  private static final Pattern ROW =
      Pattern.compile(
          "(\\w[^=]*?) +[\\d,.]+(?:/s| [mu]?s| MB) .* ([\\d.]+) \\([\\d.]+ to [\\d.]+, \\d+ pairs\\)");

  private static final int LABEL_WIDTH = 380;
  private static final int DOUBLING = 52;
  private static final int LINE = 14;
  private static final int TOP = 44;
  private static final double MIN = 0.25;
  private static final double MAX = 64;

  /** Rows in which the time of mongod varies threefold between runs, for no known reason. */
  private static final Pattern DOUBTFUL = Pattern.compile("prices: sort all|big: load");

  record Bar(String work, double speed) {}

  private SpeedChart() {}

  /** The rows among the printed lines of runs. */
  static List<Bar> bars(List<String> lines) {
    return lines.stream()
        .map(ROW::matcher)
        .filter(Matcher::matches)
        .filter(row -> !DOUBTFUL.matcher(row.group(1)).lookingAt())
        .map(row -> new Bar(row.group(1), Double.parseDouble(row.group(2))))
        .toList();
  }

  static String svg(List<Bar> bars) {
    int bottom = TOP + LINE * bars.size();
    Formatter svg = new Formatter(Locale.ROOT);
    svg.format(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\""
            + " font-family=\"sans-serif\" font-size=\"11\">\n",
        x(MAX) + DOUBLING, bottom + LINE);
    svg.format("<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>\n");
    text(svg, x(1), LINE, "start", "TapDB's speed as a multiple of MongoDB's");
    for (double tick = MIN; tick <= MAX; tick *= 2) {
      text(svg, x(tick), TOP - 8, "middle", tick < 1 ? "" + tick : "" + (int) tick);
      svg.format(
          "<path d=\"M%d %dV%d\" stroke=\"%s\"/>\n",
          x(tick), TOP - 4, bottom, tick == 1 ? "black" : "#dddddd");
    }
    for (int i = 0; i < bars.size(); i++) {
      bar(svg, bars.get(i), TOP + LINE * i);
    }
    return svg.format("</svg>\n").toString();
  }

  private static void bar(Formatter svg, Bar bar, int top) {
    int end = x(bar.speed());
    text(svg, LABEL_WIDTH - 8, top + LINE - 4, "end", bar.work());
    svg.format(
        "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\"/>\n",
        Math.min(end, x(1)),
        top + 1,
        Math.abs(end - x(1)),
        LINE - 3,
        bar.speed() < 1 ? "#d95f02" : "#1b9e77");
    String speed = String.format(Locale.ROOT, "%.2f", bar.speed());
    text(svg, Math.max(end, x(1)) + 4, top + LINE - 4, "start", speed);
  }

  private static void text(Formatter svg, int x, int y, String anchor, String text) {
    svg.format(
        "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>\n",
        x, y, anchor, text.replace("&", "&amp;").replace("<", "&lt;"));
  }

  private static int x(double speed) {
    double doublings = Math.log(Math.clamp(speed, MIN, MAX) / MIN) / Math.log(2);
    return LABEL_WIDTH + (int) Math.round(DOUBLING * doublings);
  }
}
