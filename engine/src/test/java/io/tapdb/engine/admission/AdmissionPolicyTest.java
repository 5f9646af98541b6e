// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionPolicyTest {
  private static final long MICRO = 1000;
  private static final long MILLI = 1000 * MICRO;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # ms since a read | since a write | demand
            0               | 0             | WRITES
            5000            | 1999          | WRITES
            1999            | 2000          | READS
            2000            | 2000          | NONE
          """)
  void demandLastsTwoSeconds(long read, long write, Demand demand) {
    assertThat(AdmissionPolicy.demand(read * MILLI, write * MILLI)).isEqualTo(demand);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # request           | bytes   | work     | short
            a read by id      | 120     | 100      | true
            a page of results | 200     | 150000   | true
            a scan            | 120     | 90000000 | false
            a large insert    | 4000000 | 100      | false
          """)
  void onlyShortRequestsAreDemand(String request, int bytes, long work, boolean isShort) {
    assertThat(AdmissionPolicy.wasShort(bytes, work)).as(request).isEqualTo(isShort);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # streams with the same events | processors | milliseconds
            1                            | 1          | 0
            19                           | 2          | 0
            20                           | 2          | 10
            200                          | 32         | 0
            5000                         | 2          | 100
          """)
  void onlyACrowdOfStreamsLingers(int fanOut, int processors, long millis) {
    assertThat(AdmissionPolicy.lingerNanos(fanOut, processors)).isEqualTo(millis * MILLI);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # demand | microseconds | yields | takes turns
            NONE   | 60000000     | false  | false
            READS  | 100          | false  | false
            READS  | 1999         | true   | false
            READS  | 2000         | true   | true
            WRITES | 2000         | true   | true
          """)
  void workGivesWayByItsService(Demand demand, long micros, boolean yields, boolean takesTurns) {
    assertThat(AdmissionPolicy.yieldsProcessor(demand, micros * MICRO)).isEqualTo(yields);
    assertThat(AdmissionPolicy.takesTurns(demand, micros * MICRO)).isEqualTo(takesTurns);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # ms of service | has waited | service of a newcomer | passes
            60000         | 0          | 2                     | true
            60000         | 90         | 2                     | true
            60000         | 100        | 2                     | false
            60000         | 1          | 500                   | false
            10            | 9          | 2                     | false
          """)
  void lessServicePassesUntilTheOtherHasAged(
      long service, long waited, long newcomer, boolean passes) {
    assertThat(
            AdmissionPolicy.deadline(waited * MILLI, newcomer * MILLI)
                < AdmissionPolicy.deadline(0, service * MILLI))
        .isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # slots | idle  | next
            2     | false | 2
            2     | true  | 4
            16    | true  | 20
            16    | false | 12
            3     | false | 2
          """)
  void slotsFollowIdleProcessors(int slots, boolean idle, int next) {
    assertThat(AdmissionPolicy.slots(slots, 2, 20, idle)).isEqualTo(next);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # demand | KiB of log | of documents | of keys | long  | part ends
            NONE   | 3000       | 3000         | 3000    | false | false
            READS  | 3000       | 3000         | 3000    | false | false
            WRITES | 1          | 2            | 1       | false | false
            WRITES | 100        | 100          | 20      | true  | false
            WRITES | 256        | 250          | 20      | true  | true
            WRITES | 1          | 2048         | 0       | true  | true
            WRITES | 30         | 30           | 256     | true  | true
          """)
  void writesGiveWayOnlyToWrites(
      Demand demand, long log, long documents, long keys, boolean isLong, boolean ends) {
    assertThat(AdmissionPolicy.isLongWrite(demand, (documents + keys) << 10)).isEqualTo(isLong);
    assertThat(AdmissionPolicy.endsPart(demand, log << 10, documents << 10, keys << 10))
        .isEqualTo(ends);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # situation             | age in ms | base | waits
            the disk keeps up     | 5         | 2    | false
            the disk falls behind | 13        | 2    | true
            distant members       | 85        | 80   | false
            they fall behind      | 95        | 80   | true
            the majority is lost  | 1000      | 2    | false
          """)
  void longWritesWaitForAQueueButNotForDistance(
      String situation, long age, long base, boolean waits) {
    assertThat(AdmissionPolicy.awaitsSync(age, base)).as(situation).isEqualTo(waits);
  }

  @Test
  void aPauseDoesNotMakeWorkLong() {
    assertThat(
            AdmissionPolicy.takesTurns(
                Demand.READS, AdmissionPolicy.serviceOfInterval(300 * MILLI)))
        .isFalse();
  }
}
