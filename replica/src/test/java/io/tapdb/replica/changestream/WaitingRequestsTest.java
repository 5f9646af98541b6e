// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.SteppedThreads;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.RunningOperation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitingRequestsTest {
  private final ManualClock clock = new ManualClock();
  private final SteppedThreads threads = new SteppedThreads(clock);
  private final WaitingRequests waiting = new WaitingRequests(threads, clock);
  private final List<String> gone = new ArrayList<>();
  private final List<Runnable> registered = new ArrayList<>();

  private final Signal signal =
      callback -> {
        registered.add(callback);
        return () -> registered.remove(callback);
      };

  private RunningOperation operation() {
    return new RunningOperation(1, new Connection(1, "client"), "test", Doc.EMPTY, clock);
  }

  private WaitingRequests.Wait begin(String name, long millis) {
    return begin(operation(), name, millis);
  }

  private WaitingRequests.Wait begin(RunningOperation operation, String name, long millis) {
    long deadline = clock.nanos() + millis * 1_000_000;
    return waiting.begin(operation, deadline, signal, () -> gone.add(name));
  }

  @Test
  void aRequestGoesOnWhenItsSignalComes() {
    begin("a", 1000).park();
    threads.settle();
    assertThat(gone).isEmpty();
    registered.getFirst().run();
    assertThat(gone).as("not on the thread of the signal").isEmpty();
    threads.settle();
    assertThat(gone).containsExactly("a");
    assertThat(registered).isEmpty();
    threads.advance(2000);
    assertThat(gone).hasSize(1);
  }

  @Test
  void aRequestThatMayBeLongKeepsOffTheThreadsOfShortOnes() {
    RunningOperation getMore = operation();
    List<Runnable> amongLongOnes = new ArrayList<>();
    getMore.goOnWith(amongLongOnes::add);
    begin(getMore, "a", 1000).park();
    registered.getFirst().run();
    threads.settle();
    assertThat(gone).isEmpty();
    amongLongOnes.forEach(Runnable::run);
    assertThat(gone).containsExactly("a");
  }

  @Test
  void aSignalThatComesWhileTheRequestLooksIsNotMissed() {
    WaitingRequests.Wait wait = begin("a", 1000);
    registered.getFirst().run();
    threads.settle();
    assertThat(gone).isEmpty();
    wait.park();
    threads.settle();
    assertThat(gone).containsExactly("a");
    assertThat(waiting.size()).isZero();
  }

  @Test
  void aRequestThatNeedNotWaitLeavesNothingBehind() {
    WaitingRequests.Wait wait = begin("a", 1000);
    Runnable callback = registered.getFirst();
    wait.cancel();
    assertThat(registered).isEmpty();
    callback.run();
    threads.advance(2000);
    assertThat(gone).isEmpty();
  }

  @Test
  void everyRequestGoesOnAtItsOwnDeadlineWithOneTimerAtATime() {
    begin("late", 300).park();
    begin("early", 100).park();
    begin("middle", 200).park();
    assertThat(threads.nextDue()).isEqualTo(clock.millis() + 100);
    threads.advance(99);
    assertThat(gone).isEmpty();
    threads.advance(1);
    assertThat(gone).containsExactly("early");
    threads.advance(100);
    assertThat(gone).containsExactly("early", "middle");
    threads.advance(100);
    assertThat(gone).containsExactly("early", "middle", "late");
    assertThat(threads.nextDue()).isEqualTo(Long.MAX_VALUE);
    assertThat(registered).isEmpty();
  }

  @Test
  void aKilledRequestGoesOnSoThatItEnds() {
    RunningOperation killed = operation();
    begin(killed, "killed", 1000).park();
    begin("other", 1000).park();
    killed.stop(ErrorCode.INTERRUPTED);
    threads.settle();
    assertThat(gone).containsExactly("killed");
  }
}
