// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchPaceTest {
  private static final int CHUNK = 4 << 20;
  private static final long MILLI = 1_000_000;
  private static final long ROUND_TRIP = 80 * MILLI;

  private long now;

  /** Lets a chunk arrive after that time, and returns the pause. */
  private long arrive(FetchPace pace, int bytes, long millis, boolean busy) {
    long asked = now + pace.pauseMillis(now) * MILLI;
    pace.asked(bytes, asked);
    now = asked + millis * MILLI;
    pace.arrived(bytes, asked, now, busy);
    return pace.pauseMillis(now);
  }

  @Test
  void aBackupGivesWayOnlyWhileItsSourceTakesWrites() {
    FetchPace pace = new FetchPace(false, 0);
    assertThat(arrive(pace, CHUNK, 10, false)).isZero();
    assertThat(arrive(pace, 100, 10, true)).isZero();
    assertThat(inFlight(pace, CHUNK)).isEqualTo(4);

    assertThat(arrive(pace, CHUNK, 10, true)).isEqualTo(40);
    assertThat(arrive(pace, CHUNK, 5000, true)).isEqualTo(150);
    assertThat(inFlight(pace, CHUNK)).isOne();

    assertThat(arrive(pace, CHUNK, 10, false)).isZero();
    assertThat(inFlight(pace, CHUNK)).isEqualTo(4);
  }

  @Test
  void atFullSpeedItNeverDoes() {
    FetchPace pace = new FetchPace(true, 0);
    assertThat(arrive(pace, CHUNK, 10, true)).isZero();
    assertThat(inFlight(pace, CHUNK)).isEqualTo(4);
  }

  @Test
  void aSlowNetworkCarriesOneLargeChunkAtATime() {
    FetchPace pace = new FetchPace(true, 0);
    assertThat(inFlight(pace, CHUNK)).isOne();
    assertThat(inFlight(pace, 100)).isEqualTo(4);

    arrive(pace, CHUNK, 8000, false);
    assertThat(inFlight(pace, CHUNK)).isOne();

    arrive(pace, CHUNK, 1000, false);
    assertThat(inFlight(pace, CHUNK)).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"4194304,false", "4194304,true", "1048576,true", "300000,false", "100000,true"})
  void aLongLineIsKeptFull(int chunk, boolean busy) {
    assertThat(bytesPerSecond(new FetchPace(false, ROUND_TRIP), chunk, 25_000_000, busy))
        .isGreaterThan(24_000_000);
  }

  @Test
  void aFarSourceThatTakesWritesIsSparedToo() {
    assertThat(bytesPerSecond(new FetchPace(false, ROUND_TRIP), CHUNK, 1_000_000_000, true))
        .isBetween(30_000_000L, 33_000_000L);
    assertThat(bytesPerSecond(new FetchPace(true, ROUND_TRIP), CHUNK, 1_000_000_000, true))
        .isGreaterThan(150_000_000);
  }

  @Test
  void whatIsInFlightIsBounded() {
    FetchPace pace = new FetchPace(true, ROUND_TRIP);
    assertThat(inFlight(pace, CHUNK)).isEqualTo(4);
    assertThat(inFlight(pace, 1)).isEqualTo(32);
  }

  /** What a minute brings over a line of that rate, in virtual time. */
  private static long bytesPerSecond(FetchPace pace, int chunk, long rate, boolean busy) {
    record Due(long asked, long arrives) {}
    Queue<Due> due = new ArrayDeque<>();
    long lineIsFree = 0;
    long received = 0;
    for (long time = 0; time < 60_000 * MILLI; time += MILLI) {
      while (!due.isEmpty() && due.element().arrives() <= time) {
        pace.arrived(chunk, due.remove().asked(), time, busy);
        received += chunk;
      }
      while (pace.hasRoom(due.size(), (long) due.size() * chunk) && pace.pauseMillis(time) == 0) {
        pace.asked(chunk, time);
        lineIsFree = Math.max(lineIsFree, time + ROUND_TRIP) + chunk * MILLI * 1000 / rate;
        due.add(new Due(time, lineIsFree));
      }
    }
    return received / 60;
  }

  private static int inFlight(FetchPace pace, long bytesEach) {
    int chunks = 0;
    while (pace.hasRoom(chunks, chunks * bytesEach)) {
      chunks++;
    }
    return chunks;
  }
}
