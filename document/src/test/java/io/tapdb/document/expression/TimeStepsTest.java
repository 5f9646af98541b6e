// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeStepsTest {
  private static TimeSteps of(String expression) {
    return TimeSteps.of(Json.parse("{e: " + expression + "}").get("e"), "t");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      {$dateTrunc: {date: '$t', unit: 'minute', binSize: 5}} | 1969-12-31T23:51:00Z | 1969-12-31T23:55:00Z
      {$dateTrunc: {date: '$t', unit: 'hour', timezone: 'Asia/Kolkata'}} | 2024-01-01T10:00:00Z | 2024-01-01T10:30:00Z
      {m: '$m', y: {$year: '$t'}, h: {$add: [{$hour: '$t'}, 1]}} | 2024-01-01T10:00:00Z | 2024-01-01T11:00:00Z
      {$dayOfMonth: {date: '$t', timezone: '+08'}} | 2024-01-01T10:00:00Z | 2024-01-01T16:00:00Z
      # a minute after midnight, clocks went back to the day before
      {$dateTrunc: {date: '$t', unit: 'day', timezone: 'America/St_Johns'}} | 2006-10-29T02:30:00Z | 2006-10-29T02:31:00Z
      """)
  void aValueLastsToTheEndOfItsBin(String expression, Instant date, Instant change) {
    assertThat(of(expression).sameUntil(date.toEpochMilli())).isEqualTo(change.toEpochMilli() - 1);
    assertThat(of(expression).sameUntil(Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'$t'",
        "[{$hour: '$t'}, {$toLong: '$t'}]",
        "{$rand: {}}",
        "'$$ROOT.t'",
        "{$getField: 't'}",
        "{$hour: {date: '$t', timezone: '$m'}}",
        "{$dateTrunc: {date: '$t', unit: 'eon'}}"
      })
  void otherValuesMayChangeWithAnyRow(String expression) {
    assertThat(of(expression)).isNull();
  }
}
