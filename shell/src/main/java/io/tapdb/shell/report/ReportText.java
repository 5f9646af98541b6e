// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import static io.tapdb.shell.report.Figures.count;
import static io.tapdb.shell.report.Figures.rows;
import static io.tapdb.shell.report.Figures.text;

import io.tapdb.shell.print.Palette;
import io.tapdb.shell.print.Pretty;
import io.tapdb.shell.print.Printable;
import io.tapdb.shell.print.TextTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/** The tables of a report: collections, links, and tasks that were skipped. */
public final class ReportText {
  private ReportText() {}

  /** The tables for a reply of {@code replicationReport}; those without rows are left out. */
  public static String of(BsonDocument report) {
    List<String> parts = new ArrayList<>();
    parts.add(collections(rows(report, "collections")));
    List<BsonDocument> links = rows(report, "links");
    if (!links.isEmpty()) {
      parts.add(links(links));
    }
    if (links.stream().anyMatch(link -> !rows(link, "skipped").isEmpty())) {
      parts.add(skipped(links));
    }
    for (BsonDocument link : links) {
      if (link.containsKey("warning")) {
        String subject = "The link from " + text(link, "origin") + " to " + text(link, "target");
        parts.add(Printable.line(subject + " " + text(link, "warning")));
      }
    }
    remarks(report).forEach(remark -> parts.add(Printable.line(remark)));
    return String.join("\n", parts);
  }

  /** What the tables lack, and what they would lack without one member. */
  private static List<String> remarks(BsonDocument report) {
    List<String> remarks = new ArrayList<>();
    for (BsonDocument member : rows(report, "unreachable")) {
      remarks.add("No report from " + text(member, "host") + ": " + text(member, "error"));
    }
    for (BsonDocument absent : rows(report, "absent")) {
      boolean isRemoved = absent.getBoolean("removed").getValue();
      remarks.add(
          text(absent, "ns")
              + " is missing: it was only on "
              + text(absent, "host")
              + (isRemoved ? ", which has been removed from the set" : ", which does not answer"));
    }
    List<BsonDocument> collections = rows(report, "collections");
    if (collections.stream().anyMatch(each -> hosts(each).size() > 1)
        && collections.stream().anyMatch(each -> text(each, "ns").startsWith("local."))) {
      remarks.add("A collection in local is on one member only, and leaves the set with it.");
    }
    return remarks;
  }

  private static String collections(List<BsonDocument> collections) {
    TextTable table =
        new TextTable(
            List.of(
                "Collection",
                "Storage",
                "Replication",
                "Readers",
                "Documents",
                "Bytes",
                "Lost",
                "Deleted",
                "Members"));
    boolean oneMachine =
        collections.stream()
                .flatMap(each -> hosts(each).stream())
                .map(host -> host.substring(0, host.lastIndexOf(':') + 1))
                .distinct()
                .count()
            == 1;
    for (BsonDocument each : collections) {
      table.add(
          List.of(
              text(each, "ns"),
              text(each, "storage"),
              text(each, "replication"),
              count(each, "readers"),
              count(each, "documents"),
              Figures.bytes(Figures.number(each, "bytes")),
              count(each, "lost"),
              Figures.deleted(each),
              members(each, oneMachine)));
    }
    return table.toString();
  }

  private static List<String> hosts(BsonDocument collection) {
    return collection.getArray("members").stream().map(host -> host.asString().getValue()).toList();
  }

  /** The members that have a collection, with a star at the one that writes it. */
  static String members(BsonDocument collection, boolean portsOnly) {
    List<BsonValue> spares = collection.getArray("spares", new BsonArray());
    return hosts(collection).stream()
        .map(
            host ->
                (portsOnly ? host.substring(host.lastIndexOf(':') + 1) : host)
                    + (host.equals(text(collection, "writer")) ? "*" : "")
                    + (spares.contains(new BsonString(host)) ? " (spare)" : ""))
        .collect(Collectors.joining(", "));
  }

  private static String links(List<BsonDocument> links) {
    boolean copying = links.stream().anyMatch(link -> link.isNumber("copied"));
    List<String> head =
        new ArrayList<>(List.of("Collection", "Kind", "Source Collection", "Active", "Lag"));
    head.addAll(copying ? List.of("Copied", "Error") : List.of("Error"));
    TextTable table = new TextTable(head);
    for (BsonDocument link : links) {
      List<String> cells = new ArrayList<>();
      cells.addAll(List.of(text(link, "target"), text(link, "kind"), text(link, "origin")));
      cells.addAll(List.of(Figures.ago(link, "activeMillis"), Figures.lag(link)));
      if (copying) {
        cells.add(link.isNumber("copied") ? count(link, "copied") + "%" : "");
      }
      String state = text(link, "state").equals("ENABLED") ? "" : text(link, "state");
      cells.add((state + " " + table.note(text(link, "error"))).strip());
      table.add(cells);
    }
    return table.toString();
  }

  static String skipped(List<BsonDocument> links) {
    TextTable table = new TextTable(List.of("Skipped Task", "Collection", "_id", "Time", "Reason"));
    for (BsonDocument link : links) {
      for (BsonDocument task : rows(link, "skipped")) {
        table.add(
            List.of(
                Long.toString(Figures.number(task, "task")),
                text(task, "ns"),
                task.containsKey("_id") ? inOneLine(task.get("_id")) : "",
                Instant.ofEpochSecond(task.getDateTime("time").getValue() / 1000).toString(),
                table.note(text(task, "reason"))));
      }
    }
    return table.toString();
  }

  static String inOneLine(BsonValue value) {
    return Pretty.line(value, Palette.PLAIN);
  }
}
