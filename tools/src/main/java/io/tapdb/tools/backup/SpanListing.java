// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.Deletions;
import io.tapdb.backup.client.Spans;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.history.SpanReport.Span;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Shows the spans of time that a directory can restore, to people or to scripts. */
final class SpanListing {
  private SpanListing() {}

  /** Returns whether something can be restored, and nothing is lost. */
  static boolean print(BackupDirectory directory, boolean json, Terminal terminal)
      throws IOException {
    Spans spans = Spans.of(directory);
    List<String> problems =
        directory.names().isEmpty() && spans.problems().isEmpty()
            ? List.of(directory.nothingComplete().getMessage())
            : Stream.concat(spans.problems().stream(), Deletions.find(directory, spans).stream())
                .distinct()
                .toList();
    List<String> warnings = spans.repeated().stream().map(Spans::repetition).toList();
    if (json) {
      DocWriter result = new DocWriter().put("ok", problems.isEmpty());
      result
          .putDocs("spans", spans.all().stream().map(SpanListing::toDoc).toList())
          .put("held", spans.isHeld());
      terminal
          .out()
          .println(
              Json.write(
                  result.putTexts("warnings", warnings).putTexts("problems", problems).build()));
      terminal.out().flush();
    } else {
      lines(spans).forEach(terminal::say);
      if (spans.isHeld()) {
        terminal.say("The directory is on hold: nothing is removed");
      }
      warnings.forEach(terminal::warn);
      problems.forEach(terminal::warn);
    }
    return problems.isEmpty();
  }

  private static Doc toDoc(Span span) {
    return new DocWriter()
        .put("from", HumanReadable.time(span.fromMillis()))
        .put("to", HumanReadable.time(span.toMillis()))
        .build();
  }

  static List<String> lines(Spans spans) {
    return spans.all().stream()
        .map(
            each ->
                "Any moment "
                    + each
                    + " ("
                    + Timeline.duration(each.toMillis() - each.fromMillis())
                    + ")")
        .toList();
  }
}
