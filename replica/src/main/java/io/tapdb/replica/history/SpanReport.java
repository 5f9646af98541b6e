// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * What a backup tool has found its directory to restore. Times are in milliseconds.
 *
 * @param place the directory or bucket
 * @param spans the newest spans of time, oldest first
 * @param backupAsOf the moment of the newest backup that can be restored; 0 if none can
 * @param problems how many backups and pieces of the oplog are lost
 * @param lost the names of the last of them, by which a new loss is told from a lasting one
 * @param held whether nothing may be pruned
 */
public record SpanReport(
    String place,
    List<Span> spans,
    long backupAsOf,
    long problems,
    List<String> lost,
    boolean held) {
  private static final int MAX_SPANS = 40;
  private static final int MAX_LOST = 40;
  private static final int MAX_PLACE_CHARS = 300;

  /** Shortens a report to what every member can keep. */
  public SpanReport {
    place = shortened(place);
    lost =
        lost.stream().skip(Math.max(0, lost.size() - MAX_LOST)).map(SpanReport::shortened).toList();
    spans = spans.stream().skip(Math.max(0, spans.size() - MAX_SPANS)).toList();
  }

  /** From one time to another, both included, by the clock of the source. */
  public record Span(long fromMillis, long toMillis) {
    public boolean covers(long millis) {
      return fromMillis <= millis && millis <= toMillis;
    }

    @Override
    public String toString() {
      return "from " + Instant.ofEpochMilli(fromMillis) + " to " + Instant.ofEpochMilli(toMillis);
    }

    private Doc toDoc() {
      return new DocWriter().put("from", fromMillis).put("to", toMillis).build();
    }
  }

  /** Reads what {@link #toDoc} has written, and ignores further fields. */
  public static SpanReport read(Doc fields) {
    if (!fields.get("place").isString() || !fields.get("spans").isArray()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "a report on backups needs place and spans");
    }
    List<Span> spans = new ArrayList<>();
    for (FieldCursor each = fields.get("spans").doc().fields(); each.next(); ) {
      Doc span = each.value().isDocument() ? each.value().doc() : Doc.EMPTY;
      spans.add(new Span(number(span, "from"), number(span, "to")));
    }
    List<String> lost = new ArrayList<>();
    Doc names = fields.get("lost").isArray() ? fields.get("lost").doc() : Doc.EMPTY;
    for (FieldCursor each = names.fields(); each.next(); ) {
      if (each.value().isString()) {
        lost.add(each.value().string());
      }
    }
    return new SpanReport(
        fields.get("place").string(),
        spans,
        number(fields, "backupAsOf"),
        number(fields, "problems"),
        lost,
        fields.get("held").sameBytes(Value.TRUE));
  }

  private static String shortened(String name) {
    return name.substring(Math.max(0, name.length() - MAX_PLACE_CHARS));
  }

  static long number(Doc fields, String name) {
    if (!fields.get(name).isNumber()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "a report on backups needs the number " + name);
    }
    return Numbers.toLong(fields.get(name));
  }

  public Doc toDoc() {
    return new DocWriter()
        .put("place", place)
        .putDocs("spans", spans.stream().map(Span::toDoc).toList())
        .put("backupAsOf", backupAsOf)
        .put("problems", problems)
        .putTexts("lost", lost)
        .put("held", held)
        .build();
  }

  /** The newest moment that can be restored; 0 if none can. */
  public long endMillis() {
    return spans.isEmpty() ? 0 : spans.getLast().toMillis;
  }

  boolean hasLostMoreThan(SpanReport earlier) {
    return problems > earlier.problems || !earlier.lost.containsAll(lost);
  }

  /** The length of the newest span. */
  long windowMillis() {
    return spans.isEmpty() ? 0 : endMillis() - spans.getLast().fromMillis;
  }
}
