// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.MalformedJson;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Failure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads what the origin's profiles and slow logs have recorded, and names what TapDB lacks. */
final class RecordedQueries {
  private static final int MAX_LINE_BYTES = 16 << 20;

  /** One thing that TapDB lacks, on one collection. */
  private static final class Use {
    final Set<String> applications = new TreeSet<>();

    /** By source, since one operation can be in the profile and in the logs. */
    final Map<String, Integer> counts = new TreeMap<>();
  }

  private final Route route;
  private final Lacks lacks;
  private final Report report;
  private final Map<String, Map<String, Use>> uses = new TreeMap<>();
  private final boolean targetRunsScripts;
  private long read;
  private long partial;

  RecordedQueries(Route route, Lacks lacks, Report report, boolean targetRunsScripts) {
    this.targetRunsScripts = targetRunsScripts;
    this.route = route;
    this.lacks = lacks;
    this.report = report;
  }

  /** Reads the profiles, the end of the origin's log and files; prints all. */
  void print(List<Path> logs) {
    List<String> databases =
        route.atOrigin().all().stream().map(each -> each.name().database()).distinct().toList();
    for (String database : databases) {
      attempt(
          () ->
              route
                  .origin()
                  .open(database, doc("find", "system.profile"))
                  .drain(entry -> add("profile", entry)));
    }
    attempt(
        () ->
            elements(route.origin().admin(doc("getLog", "global")), "log", Value::string)
                .forEach(line -> addLine("log", line)));
    logs.forEach(this::addFile);
    uses.forEach((name, ofOne) -> ofOne.forEach((lack, use) -> print(name, lack, use)));
    report.event(
        "queries",
        (read == 0 ? "The origin has recorded no queries" : "Read " + read + " recorded operations")
            + (partial == 0 ? "" : "; " + partial + " entries were cut short or malformed")
            + "; to record all, run db.setProfilingLevel(2) in each database, and check again later",
        doc("read", read, "partial", partial));
  }

  private void print(String namespace, String lack, Use use) {
    int count = use.counts.values().stream().reduce(0, Math::max);
    String by = use.applications.isEmpty() ? "" : " by " + String.join(", ", use.applications);
    String times = count == 1 ? "once" : count + " times";
    String text = "TapDB refuses " + lack + ", used " + times + by + Lacks.because(lack);
    report.event(
        "query",
        "query: " + namespace + ": " + text,
        doc(
            "ns",
            namespace,
            "uses",
            lack,
            "count",
            count,
            "applications",
            use.applications,
            "text",
            text));
  }

  private void attempt(Runnable reading) {
    try {
      reading.run();
    } catch (Failure failure) {
      report.warn("not all recorded queries were read: " + failure.getMessage());
    }
  }

  private void addFile(Path file) {
    // unlike Files.lines, this reader replaces bytes that are no UTF-8
    try (var reader =
        new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
      reader.lines().forEach(line -> addLine("files", line));
    } catch (IOException | UncheckedIOException failed) {
      throw Failure.lasting("--log " + file + " cannot be read: " + failed.getMessage());
    }
  }

  private void addLine(String source, String line) {
    if (line.contains("\"Slow query\"")) {
      try {
        Doc entry = Json.parse(line, MAX_LINE_BYTES);
        partial += entry.has("truncated") ? 1 : 0;
        add(source, part(entry, "attr"));
      } catch (MalformedJson malformed) {
        partial++;
      }
    }
  }

  private void add(String source, Doc entry) {
    String namespace = text(entry, "ns");
    String application = text(entry, "appName");
    Doc command = part(entry, entry.has("originatingCommand") ? "originatingCommand" : "command");
    if (command.isEmpty()
        || application.equals("tapdb migrate")
        || !route.scope().has(Scope.named(namespace))) {
      return;
    }
    read++;
    partial += command.has(Lacks.TRUNCATED) ? 1 : 0;
    lacks
        .of(command)
        .filter(lack -> !targetRunsScripts || !Lacks.SCRIPTS.contains(lack))
        // Skip what failed on MongoDB too, probably a typo, unless it is a known feature that
        // TapDB leaves out.
        .filter(lack -> !entry.has("errCode") || !Lacks.because(lack).isEmpty())
        .ifPresent(
            lack -> {
              Use use =
                  uses.computeIfAbsent(namespace, first -> new TreeMap<>())
                      .computeIfAbsent(lack, first -> new Use());
              use.counts.merge(source, 1, Integer::sum);
              if (!application.isEmpty()) {
                use.applications.add(application);
              }
            });
  }
}
