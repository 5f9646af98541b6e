// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.undo;

import io.tapdb.shell.print.TextTable;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Puts the replies about undo into words. */
final class UndoText {
  private static final Map<String, String> REASONS =
      Map.of(
          "writtenAgain", "with a later write of the same field",
          "existsAgain", "with an _id that exists again",
          "uniqueKey", "with a unique key that is taken",
          "refused", "no longer fitting the indexes or limits",
          "unknownHistory", "with an unknown history");

  private static final String OFF =
      "Undo is off, so no old values are kept. --enable turns it on for later mistakes.";

  private UndoText() {}

  static String of(String command, BsonDocument reply, ZoneId zone) {
    return switch (command) {
      case "listUndo" ->
          list(
              reply,
              DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(zone));
      case "undo" -> outcome(reply);
      default -> reply.getBoolean("enabled").getValue() ? "Undo is on." : OFF;
    };
  }

  /** Whether an undo has left nothing to a person. */
  static boolean isWhole(BsonDocument reply) {
    return rows(reply, "collections").stream()
        .allMatch(each -> count(each, "conflicts") == 0 && each.getArray("notUndone").isEmpty());
  }

  private static String list(BsonDocument reply, DateTimeFormatter times) {
    if (!reply.getBoolean("enabled").getValue()) {
      return OFF;
    }
    TextTable table =
        new TextTable(List.of("Id", "When", "Who", "What", "Collection", "Documents", "Undo"));
    List<BsonDocument> statements = rows(reply, "statements");
    for (BsonDocument each : statements) {
      List<BsonDocument> collections = rows(each, "collections");
      long more = count(each, "collectionCount") - 1;
      table.add(
          List.of(
              text(each, "id"),
              times.format(Instant.ofEpochMilli(each.getDateTime("time").getValue())),
              Stream.of(text(each, "user"), text(each, "application"))
                  .filter(name -> !name.isEmpty())
                  .collect(Collectors.joining(", ")),
              text(each, "what"),
              text(collections.getFirst(), "ns") + (more == 0 ? "" : " and " + more + " more"),
              number(count(each, "documents")),
              collections.stream()
                  .filter(one -> one.containsKey("obstacle"))
                  .findFirst()
                  .map(one -> "no: " + text(one, "obstacle"))
                  .orElse("yes")));
    }
    String reach =
        times.format(Instant.ofEpochMilli(reply.getDateTime("reachesBackTo").getValue()));
    return (statements.isEmpty() ? "No large statement or drop is listed." : table.toString())
        + "\nOld values reach back to "
        + reach
        + ". Give an id, or --ns and --from, to see what an undo would do.";
  }

  private static String outcome(BsonDocument reply) {
    boolean applied = reply.getBoolean("applied").getValue();
    List<String> lines = new ArrayList<>();
    for (BsonDocument each : rows(reply, "collections")) {
      lines.add(text(each, "ns") + ": " + putBack(count(each, "restored"), applied));
      if (count(each, "unchanged") > 0) {
        lines.add("  " + number(count(each, "unchanged")) + " with nothing to change.");
      }
      each.getDocument("conflictsByReason")
          .forEach(
              (reason, documents) ->
                  lines.add(
                      "  "
                          + number(documents.asNumber().longValue())
                          + " "
                          + REASONS.getOrDefault(reason, reason)
                          + (applied ? ": left unchanged." : ": would be left unchanged.")));
      if (each.containsKey("conflictsIn")) {
        lines.add("  " + text(each, "conflictsIn") + " has their old, wrong and present values.");
      }
      each.getArray("notUndone")
          .forEach(
              what -> lines.add("  Not undone: " + printable(what.asString().getValue()) + "."));
    }
    lines.add(
        applied
            ? "This undo has the id " + text(reply, "id") + "."
            : "Nothing was changed. Add --apply to do it.");
    return String.join("\n", lines);
  }

  private static String putBack(long documents, boolean applied) {
    String done = documents == 1 ? " was put back." : " were put back.";
    return number(documents)
        + (documents == 1 ? " document" : " documents")
        + (applied ? done : " can be put back.");
  }

  private static List<BsonDocument> rows(BsonDocument holder, String field) {
    return holder.getArray(field).stream().map(BsonValue::asDocument).toList();
  }

  private static String text(BsonDocument holder, String field) {
    return printable(holder.getString(field).getValue());
  }

  /** Clients choose their names, and must not control a terminal with them. */
  private static String printable(String text) {
    return text.replaceAll("\\p{Cc}", "?");
  }

  private static long count(BsonDocument holder, String field) {
    return holder.getNumber(field).longValue();
  }

  private static String number(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }
}
