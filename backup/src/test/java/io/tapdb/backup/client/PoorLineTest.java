// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import static io.tapdb.backup.client.ModelSource.HOUR;
import static io.tapdb.backup.client.ModelSource.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: a backup does not start over because its line is slow, or a connection breaks. */
class PoorLineTest {
  private final ModelTools tools = new ModelTools(true);
  private final ModelSource source = tools.source;

  private static boolean carriesData(Doc request) {
    return request.has("log") || (request.has("read") && request.get("bytes").int32() > 0);
  }

  private void assertCompleteAfter(int attempts) throws IOException {
    tools.command(KeepRule.of(0));
    source.advance(HOUR);
    assertThat(tools.done).hasSize(1);
    assertThat(source.opened).isEqualTo(attempts);
    tools.restore(RestorePlanner.NEWEST);
  }

  @Test
  void theSourceKeepsTheBackupWhileItsOplogIsOnTheLine() throws IOException {
    source.takesMillis = request -> carriesData(request) ? 15 * MINUTE : 100;
    assertCompleteAfter(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "read"})
  void onlyWhatABrokenConnectionHasLostIsAskedForAgain(String kind) throws IOException {
    Set<String> lost = new HashSet<>();
    source.isLost =
        request -> request.has(kind) && carriesData(request) && lost.add(request.toString());
    assertCompleteAfter(1);
    assertThat(lost).isNotEmpty();
  }

  @Test
  void aRequestThatNeverGetsThroughEndsTheAttempt() throws IOException {
    source.isLost = request -> source.opened == 1 && carriesData(request);
    assertCompleteAfter(2);
  }
}
