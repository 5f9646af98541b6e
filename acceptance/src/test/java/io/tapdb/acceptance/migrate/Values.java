// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Draws the values of one generated move, as JSON. */
final class Values {
  /** The first of the usual dates. */
  static final long EPOCH = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

  private static final List<Long> FAR_DATES =
      Stream.of(
              "-271821-04-20T00:00:00Z",
              "0001-01-01T00:00:00Z",
              "1850-01-01T00:00:00Z",
              "1899-12-30T00:00:00Z",
              "1900-01-01T00:00:00Z",
              "1901-12-13T20:45:52Z",
              "1960-01-01T00:00:00Z",
              "1970-01-01T00:00:00Z",
              "2038-01-19T03:14:08Z",
              "2050-01-01T00:00:00Z",
              "2106-02-07T06:28:16Z",
              "2110-01-01T00:00:00Z",
              "2200-01-01T00:00:00Z",
              "9999-12-31T23:59:59Z",
              "+275760-09-13T00:00:00Z")
          .map(date -> Instant.parse(date).toEpochMilli())
          .toList();

  /** Values that may be an {@code _id}; some differ only in their type, case or order. */
  private static final List<String> KEYS =
      """
      {$minKey: 1}
      {$maxKey: 1}
      null
      true
      0
      -0.0
      1.0
      {$numberLong: '1'}
      {$numberDecimal: '1.00'}
      {$numberDouble: 'NaN'}
      {$numberDouble: '-Infinity'}
      {$numberLong: '9007199254740993'}
      9007199254740992.0
      {$numberLong: '-9223372036854775808'}
      ''
      'zoe'
      'ZOE'
      '$n'
      'a\\u0000😀'
      {}
      {a: 1, b: 2}
      {b: 2, a: 1}
      {a: [1, {b: null}]}
      BinData(128, 'AQID')
      UUID('00112233-4455-6677-8899-aabbccddeeff')
      {$date: {$numberLong: '-9223372036854775808'}}
      {$date: {$numberLong: '9223372036854775807'}}
      Timestamp(1, 2)
      {$code: 'f'}"""
          .lines()
          .toList();

  private final RandomGenerator random;
  private final Set<Oddity> oddities;
  private final List<Long> farDates;
  private int serial;

  Values(RandomGenerator random, Set<Oddity> oddities) {
    this.random = random;
    this.oddities = oddities;
    // MongoDB overlooks some far dates only while it has none of the others
    farDates = shows(Oddity.FAR_DATES, 2) ? List.of(among(FAR_DATES)) : FAR_DATES;
  }

  boolean has(Oddity oddity) {
    return oddities.contains(oddity);
  }

  /** Whether the move has an oddity, and it is to show now: once in so many times. */
  boolean shows(Oddity oddity, int times) {
    return has(oddity) && oneIn(times);
  }

  boolean oneIn(int times) {
    return below(times) == 0;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  <T> T among(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  String among(String... choices) {
    return among(List.of(choices));
  }

  /** A number that was not drawn before. */
  int serial() {
    return ++serial;
  }

  String id() {
    if (shows(Oddity.ODD_KEYS, 3)) {
      return oneIn(10) ? "'" + text(3000) + serial() + "'" : among(KEYS);
    }
    int n = serial();
    return among("" + n, "'id " + n + "'", "ObjectId('65a00000000000" + (1_000_000_000 + n) + "')");
  }

  String meta() {
    if (shows(Oddity.ODD_KEYS, 3)) {
      return oneIn(6) ? among("[]", "[1, 2]", "['a']", "/a/") : among(KEYS);
    }
    return among("'a'", "'b'", "7", "{site: 1, unit: 'x'}", "{site: 2}");
  }

  String date() {
    if (shows(Oddity.FAR_DATES, 4)) {
      return date(among(farDates) + below(3) - 1);
    }
    return date(EPOCH + random.nextLong(among(List.of(10L, 60_000L, 7_200_000L, 8_640_000_000L))));
  }

  static String date(long millis) {
    return "{$date: {$numberLong: '" + millis + "'}}";
  }

  /** Any value of a field. */
  String any() {
    return switch (below(6)) {
      case 0 -> among(KEYS);
      case 1 -> date();
      case 2 -> "'" + text(200) + "'";
      case 3 -> "[" + any() + ", " + any() + "]";
      case 4 -> "{z: " + any() + ", '0': " + any() + "}";
      default -> below(1000) + among("", ".5");
    };
  }

  String text(int maxLength) {
    return among("x", "y", "é").repeat(below(maxLength));
  }
}
