// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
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
            NONE   | 9999         | false  | false
            NONE   | 10000        | false  | true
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
          # ms of service | age  | service of a rival | its age | the rival passes
            60            | 500  | 2                  | 2       | true
            60            | 500  | 70                 | 70      | false
            60            | 8000 | 500                | 900     | true
            60            | 8000 | 10                 | 1500    | true
            60            | 8000 | 500                | 1500    | false
          """)
  void lessServicePassesButSlowRequestsComeLast(
      long service, long age, long rival, long rivalAge, boolean passes) {
    assertThat(
            AdmissionPolicy.rank(rival * MILLI, rivalAge * MILLI)
                < AdmissionPolicy.rank(service * MILLI, age * MILLI))
        .isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # crowded | can begin again | plenty of room | others wait | payment
            false   | false           | false          | true        | ANYWAY
            false   | true            | false          | false       | ANYWAY
            true    | false           | false          | true        | SPARINGLY
            true    | true            | true           | false       | SPARINGLY
            true    | true            | false          | false       | NONE
            true    | true            | true           | true        | NONE
          """)
  void workThatCanBeginAgainIsTheFirstToDoWithoutAThread(
      boolean crowded,
      boolean again,
      boolean plenty,
      boolean othersWait,
      AdmissionPolicy.Payment payment) {
    assertThat(AdmissionPolicy.payment(crowded, again, plenty, othersWait)).isEqualTo(payment);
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
  void aReadThatLosesLittleLeavesACrowdThatHoldsHalfOfTheMemory() {
    Reservation memory = MemoryAccount.root("operations", 600).open();
    memory.grow(200, "a crowd");
    assertThat(AdmissionPolicy.hasPlentyOfRoom(memory)).isTrue();
    memory.grow(100, "its growth");
    assertThat(AdmissionPolicy.hasPlentyOfRoom(memory)).isFalse();
    assertThat(AdmissionPolicy.leavesCrowd(10 * MILLI, memory)).isFalse();
    memory.grow(1, "its growth");
    assertThat(AdmissionPolicy.leavesCrowd(10 * MILLI, memory)).isTrue();
    assertThat(AdmissionPolicy.leavesCrowd(100 * MILLI, memory)).isFalse();
  }

  @Test
  void aPauseDoesNotMakeWorkLong() {
    assertThat(
            AdmissionPolicy.takesTurns(
                Demand.READS, AdmissionPolicy.serviceOfInterval(300 * MILLI)))
        .isFalse();
  }

  @Test
  void helpersTakeIdleProcessorsButLeaveHalfToShortRequests() {
    assertThat(AdmissionPolicy.allowsHelpers(Demand.NONE, 8, 8)).isTrue();
    assertThat(AdmissionPolicy.allowsHelpers(Demand.NONE, 9, 8)).isFalse();
    assertThat(AdmissionPolicy.allowsHelpers(Demand.READS, 4, 8)).isTrue();
    assertThat(AdmissionPolicy.allowsHelpers(Demand.WRITES, 5, 8)).isFalse();
  }
}
