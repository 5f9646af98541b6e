// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.TapdbException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges of addresses, and the addresses of connections. */
class AddressRangeTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1:1, true",
    "127.0.0.2, 127.0.0.1:1, false",
    "127.0.0.0/8, 127.9.9.9:1, true",
    "10.0.0.0/9, 10.127.0.1:1, true",
    "10.0.0.0/9, 10.128.0.1:1, false",
    "0.0.0.0/0, 192.0.2.1:1, true",
    "0.0.0.0/0, [::1]:1, false",
    "0.0.0.0/0, metrics, false",
    "0.0.0.0/0, localhost:1, false",
    "::1, 0:0:0:0:0:0:0:1:40000, true",
    "fe80::/10, [fe80::1%eth0]:1, true",
    "192.0.2.0/24, [::ffff:192.0.2.7]:1, true"
  })
  void containsWhatItsPrefixCovers(String range, String endpoint, boolean contained) {
    assertThat(AddressRange.parse(range).contains(AddressRange.addressOf(endpoint)))
        .isEqualTo(contained);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "1.2.3",
        "256.0.0.1",
        "1.2.3.4/33",
        "1.2.3.4/",
        "::1/129",
        "a:b",
        "/8"
      })
  void anythingElseIsRefused(String text) {
    assertThatThrownBy(() -> AddressRange.parse(text)).isInstanceOf(TapdbException.class);
  }
}
