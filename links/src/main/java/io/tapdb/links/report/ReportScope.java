// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.report;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which collections a report lists. Their list ends where the reply is full, and the field {@code
 * next} then has the last name.
 *
 * @param only the one collection that the report is about; null for all
 * @param linkedOnly whether it lists only those that a link or reader names
 * @param after it lists only names that follow this one
 * @param limit the most that it lists
 */
public record ReportScope(Namespace only, boolean linkedOnly, String after, long limit) {
  public static final long NO_LIMIT = Long.MAX_VALUE;

  static final String NEXT = "next";

  /** A document that every client accepts, less what is added to each reply. */
  static final int MAX_BYTES = (16 << 20) - (16 << 10);

  /** What a row takes more in an array. */
  static final int ELEMENT_BYTES = 8;

  /** The same subject without what members of version 0.9.0 and earlier do not know. */
  public ReportScope whole() {
    return new ReportScope(only, false, "", NO_LIMIT);
  }

  /** The request for another member's part. */
  Doc request() {
    return new DocWriter()
        .put("replicationReport", only == null ? Value.of(1) : Value.of(only.toString()))
        .put("self", true)
        .put("linkedOnly", linkedOnly ? Value.TRUE : Value.MISSING)
        .put("after", after.isEmpty() ? Value.MISSING : Value.of(after))
        .put("limit", limit == NO_LIMIT ? Value.MISSING : Value.of(limit))
        .build();
  }

  /** The collections that the rows of links and readers name. */
  static NavigableSet<String> namedBy(List<Doc> links, List<Doc> readers) {
    Stream<Value> ofLinks =
        links.stream()
            .flatMap(link -> Stream.of("origin", MemberReport.FOLLOWS, "target").map(link::get));
    return Stream.concat(ofLinks, readers.stream().map(reader -> reader.get("ns")))
        .filter(Value::isString)
        .map(Value::string)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
