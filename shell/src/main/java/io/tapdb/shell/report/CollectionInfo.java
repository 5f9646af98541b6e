// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import static io.tapdb.shell.report.Figures.count;
import static io.tapdb.shell.report.Figures.number;
import static io.tapdb.shell.report.Figures.rows;
import static io.tapdb.shell.report.Figures.text;

import io.tapdb.shell.print.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;

/** The description of one collection: its configuration, its state, and each of its origins. */
public final class CollectionInfo {
  private static final String UNLIMITED = "unlimited";

  private final List<String> lines = new ArrayList<>();

  private CollectionInfo() {}

  /** The description from the reply of {@code replicationReport: "db.collection"}. */
  public static String of(BsonDocument report) {
    CollectionInfo info = new CollectionInfo();
    for (BsonDocument collection : rows(report, "collections")) {
      // collections in local can have the same name on several members
      List<BsonDocument> links =
          rows(report, "links").stream()
              .filter(
                  link ->
                      !text(collection, "ns").startsWith("local.")
                          || text(link, "member").equals(text(collection, "writer")))
              .toList();
      info.heading("Information for Collection " + Printable.line(text(collection, "ns")));
      info.configuration(collection, links);
      info.state(collection, rows(report, "readers"));
      info.origins(links);
    }
    return String.join("\n", info.lines);
  }

  private void heading(String text) {
    if (!lines.isEmpty()) {
      lines.add("");
    }
    lines.add(text);
  }

  private void section(String name) {
    heading(name + ":");
    lines.add("");
  }

  private void line(String label, String value) {
    lines.add(
        String.format(
            Locale.ROOT, "%22s %s", label.isEmpty() ? "" : label + ":", Printable.line(value)));
  }

  private void list(String label, List<String> values) {
    for (int i = 0; i < values.size(); i++) {
      line(i == 0 ? label : "", values.get(i));
    }
  }

  private void configuration(BsonDocument collection, List<BsonDocument> links) {
    BsonDocument options = collection.getDocument("options", new BsonDocument());
    section("Configuration");
    line("Storage", text(collection, "storage"));
    if (options.get("timeseries") instanceof BsonDocument series) {
      line("Time Series", ReportText.inOneLine(series));
    }
    line("Members", ReportText.members(collection, false));
    line("Writable", flag(collection, "writable"));
    line("Discard Policy", text(options, "discard").equals("new") ? "New" : "Old");
    line("Allows Delete", flag(options, "allowDelete"));
    line("Allows Purge", flag(options, "allowPurge"));
    line("Maximum Documents", number(options, "max") > 0 ? count(options, "max") : UNLIMITED);
    line("Maximum Bytes", limit(options, "size", Figures::bytes));
    line("Maximum Age", limit(options, "expireAfterSeconds", age -> Figures.duration(age * 1000)));
    line("Maximum Document Size", limit(options, "maxDocumentBytes", Figures::bytes));
    list(
        options.containsKey("mirror") ? "Mirror" : "Sources",
        links.stream().map(link -> text(link, "origin")).toList());
  }

  private static String flag(BsonDocument in, String field) {
    return Boolean.toString(!BsonBoolean.FALSE.equals(in.get(field)));
  }

  private static String limit(BsonDocument options, String field, LongFunction<String> shown) {
    return options.isNumber(field) ? shown.apply(number(options, field)) : UNLIMITED;
  }

  private void state(BsonDocument collection, List<BsonDocument> readers) {
    section("State");
    line("Documents", count(collection, "documents"));
    line("Bytes", Figures.bytes(number(collection, "bytes")));
    line("First Record Id", count(collection, "firstRecordId"));
    line("Last Record Id", count(collection, "lastRecordId"));
    line("Deleted", Figures.deleted(collection));
    line("Lost", count(collection, "lost"));
    line("Readers", count(collection, "readers"));
    list("Read By", readers.stream().map(reader -> text(reader, "name")).toList());
  }

  private void origins(List<BsonDocument> links) {
    if (links.isEmpty()) {
      return;
    }
    heading(text(links.getFirst(), "kind") + " Information:");
    for (BsonDocument link : links) {
      lines.add("");
      line("Collection Name", text(link, "origin"));
      if (link.containsKey("filter")) {
        line("Filter", ReportText.inOneLine(link.get("filter")));
      }
      if (link.isString("author") || link.containsKey("warning")) {
        line("Author", link.isString("author") ? text(link, "author") : "none");
      }
      line("State", text(link, "state"));
      line("Lag", Figures.lag(link));
      line("Last Seen", Figures.ago(link, "activeMillis"));
      if (link.isNumber("copied")) {
        line("Copied", count(link, "copied") + "%");
      }
      if (!text(link, "error").isEmpty()) {
        line("Error", text(link, "error"));
      }
    }
    if (links.stream().anyMatch(link -> !rows(link, "skipped").isEmpty())) {
      heading(ReportText.skipped(links));
    }
  }
}
