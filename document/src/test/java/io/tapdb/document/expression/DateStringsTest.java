// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.expression.ExpressionFixture.fails;
import static io.tapdb.document.expression.ExpressionFixture.gives;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.testkit.Seeds;
import org.junit.jupiter.api.Test;

class DateStringsTest {
  private static final String DOCUMENT = "{t: ISODate('2023-08-05T12:30:00Z'), n: null}";

  private static String read(String text) {
    return DateStrings.iso(DateStrings.parse(text, Zone.UTC));
  }

  @Test
  void datesInCommonFormatsAreRead() {
    for (String[] row :
        table(
            """
            2023/08/05 | 2023-08-05
            2023/8/5 | 2023-08-05
            8/5/2023 | 2023-08-05
            8/5/23 | 2023-08-05
            08/05/71 | 1971-08-05
            5-8-2023 | 2023-08-05
            05-08-2023 | 2023-08-05
            5.8.2023 | 2023-08-05
            31.8.23 | 2023-08-31
            23-08-05 | 2023-08-05
            2023-8-5 | 2023-08-05
            2023-08 | 2023-08-01
            20230805 | 2023-08-05
            August 5, 2023 | 2023-08-05
            August 5th, 2023 | 2023-08-05
            aug. 5th 2023 | 2023-08-05
            5 August 2023 | 2023-08-05
            5th of August 2023 | none
            5-Aug-2023 | 2023-08-05
            5-Aug-23 | 2023-08-05
            Aug-05-2023 | 2023-08-05
            2023-Aug-05 | 2023-08-05
            1 Sept 2023 | 2023-09-01
            5 VIII 2023 | 2023-08-05
            August 2023 | 2023-08-01
            2023 August | 2023-08-01
            Saturday, August 5, 2023 | 2023-08-05
            Sat 5 Aug 2023 | 2023-08-05
            Monday, 5 August 2023 | 2023-08-07
            2023W311 | 2023-07-31
            2023-W31-6 | 2023-08-05
            2023.217 | 2023-08-05
            """)) {
      if (row[1].equals("none")) {
        failsWith(241, row[0], () -> read(row[0]));
      } else {
        assertThat(read(row[0])).as(row[0]).isEqualTo(row[1] + "T00:00:00.000Z");
      }
    }
  }

  @Test
  void timesAndTimeZonesAreReadWithDates() {
    for (String[] row :
        table(
            """
            8/5/2023 3:04 pm | 2023-08-05T15:04:00.000Z
            8/5/2023 12am | 2023-08-05T00:00:00.000Z
            8/5/2023 12 P.M. | 2023-08-05T12:00:00.000Z
            8/5/2023 3:04:05.67 PM | 2023-08-05T15:04:05.670Z
            3pm, 5 August 2023 | 2023-08-05T15:00:00.000Z
            2023/08/05 15:04:05 | 2023-08-05T15:04:05.000Z
            2023/08/05 15:04:05.6789 | 2023-08-05T15:04:05.678Z
            2023-8-5T15:04 | 2023-08-05T15:04:00.000Z
            2023:08:05 15:04:05 | 2023-08-05T15:04:05.000Z
            August 5, 2023 15:04 +02:00 | 2023-08-05T13:04:00.000Z
            August 5, 2023 15:04 GMT-0330 | 2023-08-05T18:34:00.000Z
            August 5, 2023 15:04 EST | 2023-08-05T20:04:00.000Z
            August 5, 2023 3:04pm (CEST) | 2023-08-05T13:04:00.000Z
            Sat, 05 Aug 2023 15:04:05 GMT | 2023-08-05T15:04:05.000Z
            Sat Aug  5 15:04:05 2023 | 2023-08-05T15:04:05.000Z
            Sat Aug  5 15:04:05 PDT 2023 | 2023-08-05T22:04:05.000Z
            05/Aug/2023:15:04:05 -0700 | 2023-08-05T22:04:05.000Z
            @1691247845 | 2023-08-05T15:04:05.000Z
            2023-08-05 noon | 2023-08-05T12:00:00.000Z
            2023-08-05 tomorrow 3pm | 2023-08-06T15:00:00.000Z
            2023-08-05 10:00 +1 week -90 min | 2023-08-12T08:30:00.000Z
            2023-08-05 1 year 2 days ago | 2022-08-03T00:00:00.000Z
            2023-01-31 next month | 2023-03-03T00:00:00.000Z
            @-1.5 | 1969-12-31T23:59:59.500Z
            2023-08-05T15:04:05.999999999+14:00 | 2023-08-05T01:04:05.999Z
            """)) {
      assertThat(read(row[0])).as(row[0]).isEqualTo(row[1]);
    }
  }

  @Test
  void malformedDatesAreRejectedWithTheReason() {
    for (String[] row :
        table(
            """
            8/5 | elements missing
            August 5 | elements missing
            2023 | elements missing
            5.8.23 | elements missing
            15:04 | elements missing
            13/5/2023 | unexpected character
            2/30/2023 | no such date
            8/5/2023 24:00 | no such date
            2023/08/05 2023/08/06 | double date
            2023/08/05 1:00 2:00 | double time specification
            2023/08/05 1:00 UTC EST | double time zone
            August 5, 2023 Europe/Paris | 'Europe/Paris'
            tomorrow | elements missing
            2023-08-05 +900000000 years | malformed
            2023/08/05 # | unexpected character
            """)) {
      assertThat(failsWith(241, row[0], () -> read(row[0]))).as(row[0]).contains(row[1]);
    }
    failsWith(241, "empty", () -> read(""));
    failsWith(241, "long", () -> read(" ".repeat(100_000) + "1/1/2023"));
  }

  @Test
  void anyTextIsADateOrAConversionFailure() {
    String[] parts = {
      "2023", "8", "05", "/", "-", ".", ":", " ", "T", "Z", "+", "aug", "sat", "pm", "est", "W",
      "@", "12:30", "99", "0", ",", "th", "(", "é"
    };
    Seeds.forEach(
        20_000,
        random -> {
          StringBuilder text = new StringBuilder();
          for (int i = random.nextInt(9); i >= 0; i--) {
            text.append(parts[random.nextInt(parts.length)]);
          }
          try {
            DateStrings.parse(text.toString(), Zone.UTC);
          } catch (TapdbException refused) {
            assertThat(refused.code()).as("%s", text).isEqualTo(ErrorCode.CONVERSION_FAILURE);
          }
        });
  }

  @Test
  void theTimeZoneMayBeGivenOnlyOnce() {
    gives(
        DOCUMENT,
        """
        {$dateFromString: {dateString: "8/5/2023", timezone: "Europe/Paris"}} | ISODate("2023-08-04T22:00:00Z")
        {$dateFromString: {dateString: "8/5/2023 +0100", timezone: "UTC"}} | ISODate("2023-08-04T23:00:00Z")
        {$dateFromString: {dateString: "2023-08-05T00:00Z", timezone: "Europe/Paris", onError: "no"}} | "no"
        {$dateFromString: {dateString: "8/5/2023", format: "%m/%d/%Y", timezone: "Europe/Paris"}} | ISODate("2023-08-04T22:00:00Z")
        """);
    fails(
        DOCUMENT,
        """
        {$dateFromString: {dateString: "2023-08-05T00:00:00Z", timezone: "Europe/Paris"}} | 241 | together with a timezone argument
        {$dateFromString: {dateString: "2023-08-05 01:00 +0100", timezone: "+01:00"}} | 241 | together with a timezone argument
        {$dateFromString: {dateString: "Aug 5 2023 1pm EST", timezone: "America/New_York"}} | 241 | together with a timezone argument
        {$dateFromString: {dateString: "2023-08-05 +0100", format: "%Y-%m-%d %z", timezone: "Europe/Paris"}} | 241 | together with a timezone argument
        """);
  }

  @Test
  void formatsWriteAndReadZones() {
    gives(
        DOCUMENT,
        """
        {$dateToString: {date: "$t", format: "%z %Z", timezone: "Asia/Calcutta"}} | "+0530 330"
        {$dateToString: {date: "$t", format: "%z %Z", timezone: "America/New_York"}} | "-0400 -240"
        {$dateToString: {date: "$t", format: "%z %Z"}} | "+0000 0"
        {$dateToString: {date: "$t", timezone: "+00:00"}} | "2023-08-05T12:30:00.000Z"
        {$dateToString: {date: "$t", timezone: "US/Pacific"}} | "2023-08-05T05:30:00.000"
        {$dateFromString: {dateString: "5 August 2023 7:08 EST", format: "%d %b %Y %H:%M %z"}} | ISODate("2023-08-05T12:08:00Z")
        {$dateFromString: {dateString: "Aug 5 2023 -210", format: "%B %d %Y %Z"}} | ISODate("2023-08-05T03:30:00Z")
        {$dateFromString: {dateString: "2023-08-05 1:02:03.4", format: "%Y-%m-%d %H:%M:%S.%L"}} | ISODate("2023-08-05T01:02:03.400Z")
        """);
    fails(
        DOCUMENT,
        """
        {$dateFromString: {dateString: "2023 31", format: "%Y %U"}} | 18536
        {$dateFromString: {dateString: "2023 1", format: "%Y %w"}} | 18536
        {$dateFromString: {dateString: "$n", format: "%Q"}} | 18536
        {$dateFromString: {dateString: "$n", timezone: "Mars"}} | 40485
        {$dateToString: {date: "$n", format: "%Q"}} | 18536
        {$dateToString: {date: "$n", timezone: "Mars"}} | 40485
        """);
  }

  @Test
  void binsOfHoursDoNotMoveWithTheClocks() {
    gives(
        DOCUMENT,
        """
        {$dateTrunc: {date: "$t", unit: "hour", binSize: 2, timezone: "America/New_York"}} | ISODate("2023-08-05T11:00:00Z")
        {$dateTrunc: {date: "$t", unit: "hour", timezone: "Asia/Calcutta"}} | ISODate("2023-08-05T12:30:00Z")
        {$dateTrunc: {date: ISODate("2023-03-26T12:00:00Z"), unit: "day", timezone: "Europe/Paris"}} | ISODate("2023-03-25T23:00:00Z")
        {$dateAdd: {startDate: ISODate("2023-03-25T12:00:00Z"), unit: "day", amount: 1, timezone: "Europe/Paris"}} | ISODate("2023-03-26T11:00:00Z")
        {$dateAdd: {startDate: ISODate("2023-03-25T12:00:00Z"), unit: "hour", amount: 24, timezone: "Europe/Paris"}} | ISODate("2023-03-26T12:00:00Z")
        {$dateAdd: {startDate: ISODate("2024-02-29T00:00:00Z"), unit: "year", amount: 1}} | ISODate("2025-02-28T00:00:00Z")
        """);
  }
}
