// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.document.script.ScriptEngine;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Goal: no call of a script lasts for ever, and long ones leave workers to other requests. */
class LongCallsTest {
  private long millis;
  private final LongCalls calls = new LongCalls(2, () -> TimeUnit.MILLISECONDS.toNanos(millis));

  private ScriptEngine.Watch begin() {
    return calls.watch(Operation.UNSTOPPABLE, 5000);
  }

  private void run(ScriptEngine.Watch call, long checks) {
    for (int i = 0; i < checks; i++) {
      millis++;
      call.check();
    }
  }

  @Test
  void aCallEndsAfterItsTime() {
    ScriptEngine.Watch call = begin();
    run(call, 5000);
    assertThatThrownBy(() -> run(call, 1))
        .hasMessageContaining("internalQueryJavaScriptFnTimeoutMillis");
    run(calls.watch(Operation.UNSTOPPABLE, 0), 100_000);
  }

  @Test
  void anyNumberOfCallsMayRunForLessThanASecond() {
    List<ScriptEngine.Watch> all = Stream.generate(this::begin).limit(20).toList();
    all.forEach(call -> run(call, 2 * LongCalls.CHECKS_WITHOUT_PLACE));
    assertThat(millis).isLessThan(LongCalls.LONG_MILLIS);
  }

  @Test
  void whileAllPlacesAreTakenOnlyShortCallsEnd() {
    ScriptEngine.Watch first = begin();
    run(first, LongCalls.LONG_MILLIS);
    run(begin(), LongCalls.LONG_MILLIS);

    ScriptEngine.Watch refused = begin();
    run(refused, LongCalls.CHECKS_WITHOUT_PLACE - 1);
    assertThatThrownBy(() -> run(refused, 1)).hasMessageContaining("too many long scripts");
    refused.close();
    run(first, 1);

    first.close();
    run(begin(), 2 * LongCalls.LONG_MILLIS);
    assertThatThrownBy(() -> run(begin(), 100)).hasMessageContaining("too many long scripts");
  }
}
