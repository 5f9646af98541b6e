// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.tools.backup.Bar;
import io.tapdb.tools.backup.HumanReadable;
import io.tapdb.tools.backup.Terminal;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.Progress;
import io.tapdb.tools.migrate.state.Refusal;
import io.tapdb.tools.migrate.verify.Account;
import io.tapdb.tools.migrate.verify.Difference;
import io.tapdb.tools.migrate.verify.Verification;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What the commands print: a bar on a terminal, plain lines, or one JSON object a line. */
final class Report implements AutoCloseable {
  private static final int NAMED_DIFFERENCES = 100;

  private final Terminal terminal;
  private final boolean isJson;
  private Bar bar;
  private Progress.Phase phase;
  private long shownAt = Waits.millis();

  Report(Terminal terminal, boolean isJson) {
    this.terminal = terminal;
    this.isJson = isJson;
  }

  /** Prints either a line or the fields. */
  synchronized void event(String name, String line, Doc fields) {
    close();
    if (isJson) {
      terminal
          .out()
          .println(Json.write(new DocWriter().put("event", name).copyAll(fields).build()));
      terminal.out().flush();
    } else {
      terminal.say(line);
    }
  }

  void say(String line) {
    event("note", line, doc("text", line));
  }

  synchronized void warn(String line) {
    close();
    terminal.warn(line);
  }

  /** Shows the progress of this process, as often as suits its phase and the reader. */
  synchronized void progress(Progress now, long originTime) {
    boolean isCopying = now.phase() == Progress.Phase.COPYING;
    boolean isNewPhase = now.phase() != phase;
    if (isCopying && phase == null && terminal.redraws() && !isJson) {
      if (bar == null) {
        bar = terminal.bar(now.totalBytes());
        bar.skip(now.copiedBytes());
      }
      bar.moveTo(now.copiedBytes());
    } else if (isNewPhase || Waits.millis() - shownAt >= (isJson || isCopying ? 1000 : 10_000)) {
      if (bar != null) {
        bar.finish();
      }
      phase = now.phase();
      status(now, originTime, true, Outlook.UNKNOWN);
    }
  }

  /** Prints where a move stands, and returns whether it is not lost. */
  synchronized boolean status(Progress now, long originTime, boolean isRunning, Outlook outlook) {
    shownAt = Waits.millis();
    long lag = now.lag(originTime);
    String line =
        now.phase()
            + ": "
            + HumanReadable.bytes(now.copiedBytes())
            + (now.phase() == Progress.Phase.COPYING
                ? " of " + HumanReadable.bytes(now.totalBytes())
                : "")
            + " copied, "
            + HumanReadable.count(now.copiedDocuments(), "document")
            + ", "
            + HumanReadable.count(now.changes(), "change");
    if (now.phase() != Progress.Phase.FINISHED) {
      line += ", " + lag + " s behind" + (isRunning ? "" : "; not running");
    }
    if (now.refusals() > 0) {
      line += "; incomplete: " + HumanReadable.count(now.refusals(), "refusal");
    }
    boolean isLost = outlook.loss() != null;
    Long left = outlook.secondsLeft();
    if (isLost) {
      line = "lost: " + outlook.loss();
    } else if (left != null) {
      line += "; oplog left for about " + Survey.duration(left);
    }
    Doc fields = Bsons.with(now.toDoc(), "lagSeconds", lag, "running", isRunning, "lost", isLost);
    event("progress", line, Bsons.with(fields, "reason", outlook.loss(), "oplogSecondsLeft", left));
    return !isLost;
  }

  /** Names what does not follow, and returns whether all does. */
  boolean refusals(List<Refusal> all) {
    for (Refusal each : all) {
      String kind = each.subject().kind().name().toLowerCase(Locale.ROOT);
      event(
          "refused",
          "refused: " + each.advise(),
          doc("ns", each.namespace(), "kind", kind, "text", each.describe()));
    }
    return all.isEmpty();
  }

  /** Names what is neither moved nor compared, if anything. */
  void leftOut(Scope scope) {
    if (!scope.excluded().isEmpty()) {
      event(
          "excluded",
          "Left out by --exclude: " + String.join(", ", scope.excluded()),
          doc("names", scope.excluded()));
    }
  }

  /** Names the databases of the target that are not compared, if any. */
  void ownDatabases(Set<String> names) {
    if (!names.isEmpty()) {
      event(
          "own",
          "Not compared, since only the target had them when the move began: "
              + String.join(", ", names),
          doc("databases", names));
    }
  }

  void comparing(long documents) {
    say("comparing: " + HumanReadable.count(documents, "document"));
  }

  /** Prints the result of a verification, and returns whether the sides are surely equal. */
  boolean verdict(Verification verification, List<Difference> others) {
    List<Difference> all = new ArrayList<>(others);
    all.addAll(verification.differences());
    Set<String> differing =
        all.stream()
            .filter(Difference::isCertain)
            .map(Difference::namespace)
            .collect(Collectors.toSet());
    all.removeIf(each -> !each.isCertain() && differing.contains(each.namespace()));
    verification.accounts().forEach(this::account);
    Map<String, Integer> named = new HashMap<>();
    for (Difference each : all) {
      if (named.merge(each.namespace(), 1, Integer::sum) <= NAMED_DIFFERENCES) {
        event(
            "difference",
            each.namespace() + ": " + each.text(),
            doc("ns", each.namespace(), "kind", each.kind(), "text", each.text()));
      }
    }
    long differences = all.stream().filter(Difference::isCertain).count();
    long changing = verification.undecided() + all.size() - differences;
    boolean isEqual = differences + changing == 0;
    String result = isEqual ? "no differences" : "cannot tell whether the sides are equal";
    String line =
        "Compared "
            + HumanReadable.count(verification.documents(), "document")
            + " and all definitions: "
            + (differences == 0 ? result : HumanReadable.count(differences, "difference"))
            + (changing == 0 ? "" : "; " + changing + " changed too often to be compared");
    Doc fields =
        doc(
            "equal",
            isEqual,
            "documents",
            verification.documents(),
            "differences",
            differences,
            "changing",
            changing);
    event(
        "verified", line, new DocWriter().copyAll(fields).copyAll(verification.subject()).build());
    return isEqual;
  }

  private void account(Account of) {
    String name = of.name().toString();
    event(
        "collection",
        name
            + ": "
            + of.atOrigin()
            + " at the origin, "
            + of.atTarget()
            + " at the target, "
            + of.verdict(),
        doc("ns", name, "origin", of.atOrigin(), "target", of.atTarget(), "verdict", of.verdict()));
  }

  /** Ends the line of the bar. */
  @Override
  public synchronized void close() {
    if (bar != null) {
      bar.close();
      bar = null;
    }
  }
}
