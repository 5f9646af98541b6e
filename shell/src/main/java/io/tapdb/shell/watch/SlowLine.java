// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.watch;

import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * A log line of a member about a slow operation.
 *
 * @param line the parsed line
 */
record SlowLine(String host, Document line) {
  private static final int APPLIED = 51801;
  private static final Pattern SLOW = Pattern.compile("\"id\": ?5180[13]\\b");

  /** The latest lines about slow operations in the log of a member, oldest first. */
  static List<SlowLine> of(String host, List<String> log, int max) {
    List<String> slow = log.stream().filter(SLOW.asPredicate()).toList();
    return slow.subList(Math.max(0, slow.size() - max), slow.size()).stream()
        .map(line -> new SlowLine(host, Document.parse(line)))
        .toList();
  }

  /** The latest of the lines of all members, oldest first. */
  static List<SlowLine> newest(Stream<SlowLine> lines, int max) {
    List<SlowLine> all = lines.sorted(Comparator.comparing(SlowLine::time)).toList();
    return all.subList(Math.max(0, all.size() - max), all.size());
  }

  private Date time() {
    return line.getDate("t");
  }

  /** Time, member, duration and operation. */
  @Override
  public String toString() {
    Document facts = line.get("attr", Document.class);
    String what =
        line.getInteger("id") == APPLIED
            ? line.getString("msg")
            : facts.getString("ns") + " " + facts.get("command", new Document()).toJson();
    return time().toInstant() + " " + host + " " + facts.get("durationMillis") + " ms " + what;
  }
}
