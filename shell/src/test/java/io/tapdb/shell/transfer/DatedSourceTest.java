// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatedSourceTest {
  @ParameterizedTest
  @CsvSource({
    "1970-01-02, 86400000",
    "1970.01.01T00:01:00, 60000",
    "1970-01-01 00:01, 60000",
    "1970-01-01T00:00:00.5Z, 500",
    "1970-01-01T01:30:00+01:30, 0",
    "1970-01-01T01:30:00+0130, 0",
    "1970-02-30,",
    "01.02.1970,",
    "'',"
  })
  void readsUnambiguousDates(String text, Long millis) {
    assertThat(DatedSource.parse(text)).isEqualTo(millis == null ? null : new BsonDateTime(millis));
  }
}
