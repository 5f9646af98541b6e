// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.watch;

import io.tapdb.shell.cli.Connection;
import io.tapdb.shell.cli.Terminals;
import io.tapdb.shell.cli.WindowSize;
import io.tapdb.shell.print.Plural;
import io.tapdb.shell.print.Printable;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tapdb top}: a full-screen view of a set, refreshed continuously. */
@Command(
    name = "top",
    description = "A full-screen view of a set: roles, lag, flow control, slow operations.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class TopCommand implements Callable<Integer> {
  private static final String TOOL = "tapdb-top";
  private static final int SLOW_LINES = 5;
  private static final int WIDTH = 160;

  @Mixin private Sampling watching = new Sampling();

  @Override
  public Integer call() throws IOException {
    if (!watching.prepare()) {
      return Connection.CANNOT_CONNECT;
    }
    if (!Terminals.isOutput()) {
      return watching.run(
          TOOL, (set, paces) -> System.out.print(screen(set, paces, MemberTable.full())));
    }
    if (!Terminals.isInput()) {
      return watching.run(
          TOOL,
          (set, paces) ->
              FullScreen.draw(screen(set, paces, fitting(paces.keySet())), "Ctrl-C: quit"));
    }
    try (FullScreen window = new FullScreen()) {
      return watching.run(
          TOOL,
          (set, paces) -> FullScreen.draw(screen(set, paces, fitting(paces.keySet())), "q: quit"),
          window);
    }
  }

  private static MemberTable fitting(Set<String> hosts) {
    return new MemberTable(WindowSize.now().columns(), hosts);
  }

  private static String screen(
      WatchedSet set, Map<String, MemberActivity> paces, MemberTable table) {
    return screen(paces, set.lag(), set.problems(), set.slowLines(SLOW_LINES), table);
  }

  static String screen(
      Map<String, MemberActivity> paces,
      Lag lag,
      List<Document> problems,
      List<SlowLine> slow,
      MemberTable table) {
    StringBuilder text = new StringBuilder(4096);
    text.append(table.head()).append('\n');
    paces.forEach((host, pace) -> text.append(table.line(host, pace, lag)).append('\n'));
    lag(paces.keySet(), lag, text);
    text.append('\n');
    paces.forEach((host, pace) -> primary(host, pace, text));
    text.append("\nproblems\n");
    if (problems.isEmpty()) {
      text.append("  none\n");
    }
    for (Document each : problems) {
      line("  " + each.getString("problem") + ": " + each.getString("text"), text);
    }
    text.append("\nslow operations\n");
    slow.forEach(each -> line("  " + each, text));
    return text.toString();
  }

  /** The lag of each member by stage: written, fsynced, and applied. */
  private static void lag(Set<String> hosts, Lag lag, StringBuilder text) {
    String row = "%-22s %9s %9s %9s%n";
    text.append('\n')
        .append(String.format(Locale.ROOT, row, "seconds behind", "written", "durable", "applied"));
    for (String host : hosts) {
      text.append(
          String.format(
              Locale.ROOT,
              row,
              host,
              lag.of(host, Lag.Stage.WRITTEN),
              lag.of(host, Lag.Stage.DURABLE),
              lag.of(host, Lag.Stage.APPLIED)));
    }
    text.append("committed by a majority: ").append(lag.committed()).append('\n');
  }

  private static void primary(String host, MemberActivity pace, StringBuilder text) {
    if (!pace.role().equals("PRIMARY")) {
      return;
    }
    String limit = MemberTable.limit(pace);
    text.append(
        String.format(
            Locale.ROOT,
            "flow control of %s: limit %s, pace of the others %.0f/s, lag %.1f s, %s waiting%n",
            host,
            limit.equals("-") ? limit : limit + "/s",
            pace.figure("flowControl.sustainerRate"),
            pace.figure("flowControl.lagMillis") / 1000,
            writes(pace, "flowControl.waiting")));
    text.append(
        String.format(
            Locale.ROOT,
            "mirrored reads: %.0f/s seen, %.1f/s sent, %.0f under way, %.0f dropped%n",
            pace.perSecond("mirroredReads.seen"),
            pace.perSecond("mirroredReads.sent"),
            pace.figure("mirroredReads.pending"),
            pace.figure("mirroredReads.dropped")));
    text.append(
        String.format(
            Locale.ROOT,
            "waiting for members: %s%n",
            writes(pace, "queues.waitingForReplication")));
  }

  private static String writes(MemberActivity pace, String figure) {
    return Plural.of(Math.round(pace.figure(figure)), "write");
  }

  private static void line(String text, StringBuilder into) {
    String line = Printable.line(text);
    into.append(line, 0, Math.min(line.length(), WIDTH)).append('\n');
  }
}
