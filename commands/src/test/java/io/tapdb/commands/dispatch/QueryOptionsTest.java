// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.request.FindRequest;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.Limits;
import org.junit.jupiter.api.Test;

class QueryOptionsTest {
  @Test
  void aQueryThatMayNotSpillGetsMoreForSortsButNotForJoins() {
    Limits limits = Limits.ofHeap(512L << 20);
    FindRequest.Options options =
        new QueryOptions(limits, new Parameters(), null).newest(false, false).withCollation(null);
    assertThat(options.joinBytes()).isEqualTo(limits.sortBytes()).isLessThan(options.sortBytes());
  }
}
