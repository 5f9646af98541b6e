// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.side.Key;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: only what no change of the origin explains is a difference. */
class SuspectsTest {
  @ParameterizedTest
  @CsvSource({"false, 1, 0", "false, 2, 1", "true, 2, 0"})
  void aChangeLeadsToAnotherComparison(boolean areSlices, int changed, int differences) {
    Key key = new Key(Value.of(1));
    Suspects suspects = new Suspects(areSlices);
    suspects.add(key);
    suspects.compared(suspects.due(), Map.of(key, new Difference("d.c", "changed", "")));
    assertThat(suspects.confirmed()).isEmpty();

    suspects.changed(new Key(Value.of(changed)));
    suspects.caughtUp();
    assertThat(suspects.confirmed()).hasSize(differences);
    assertThat(suspects.due()).hasSize(1 - differences);
  }
}
