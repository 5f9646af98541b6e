// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** Turns the text in one field into a date, and rejects documents that have none there. */
record DatedSource(DocumentSource source, String field) implements DocumentSource {
  private static final DateTimeFormatter FORMAT =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE)
          .optionalStart()
          .appendLiteral('T')
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .optionalStart()
          .appendOffsetId()
          .optionalEnd()
          .appendPattern("[X]")
          .optionalEnd()
          .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
          .parseDefaulting(ChronoField.OFFSET_SECONDS, 0)
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private static final int DAY_LENGTH = "2023-01-08".length();

  @Override
  public Entry next() throws IOException {
    Entry entry = source.next();
    if (entry == null || entry.document() == null || entry.document().isDateTime(field)) {
      return entry;
    }
    BsonDateTime date =
        entry.document().get(field) instanceof BsonString text ? parse(text.getValue()) : null;
    if (date == null) {
      return Entry.rejected(
          entry.line(), "'" + field + "' must be a date such as 2023-01-08T09:30:00Z");
    }
    BsonDocument dated = new BsonDocument();
    dated.putAll(entry.document());
    return Entry.of(entry.line(), dated.append(field, date), entry.bytes());
  }

  /** Reads ISO 8601, also with dots in the day or a space after it; null for anything else. */
  static BsonDateTime parse(String text) {
    int end = Math.min(DAY_LENGTH, text.length());
    String iso = text.substring(0, end).replace('.', '-') + text.substring(end).replace(' ', 'T');
    try {
      return new BsonDateTime(OffsetDateTime.parse(iso, FORMAT).toInstant().toEpochMilli());
    } catch (DateTimeException | ArithmeticException other) {
      return null;
    }
  }
}
