// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.MemoryAccount;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.session.SessionId;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenTransactionsTest {
  private final TestEngine engine = new TestEngine();

  private Transaction begin(int session) {
    return engine.begin(SessionId.of(new UUID(1, session)), 1);
  }

  @Test
  void theirNumberIsLimitedAndTheOldestGivesWayAfterItsTime() {
    MemoryAccount ample = MemoryAccount.root("operations", 1 << 30);
    engine.accounts =
        WriteAccounts.ofHeap(1 << 30, ample, MemoryAccount.root("transactions", 8192), ample);
    engine.restart();
    List<Transaction> open = IntStream.range(0, 4).mapToObj(this::begin).toList();

    assertThat(failsWith(365, "a fifth", () -> begin(4))).contains("4 transactions are open");
    engine.advanceClock(3_600_000);
    begin(4);

    assertThat(open).filteredOn(each -> !each.isOpen()).containsExactly(open.getFirst());
  }
}
