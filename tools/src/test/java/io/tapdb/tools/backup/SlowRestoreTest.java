// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Goal: a set hears from a restore while a round is on its way. */
@Tag("full")
class SlowRestoreTest {
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theSetIsRemindedOfARoundThatTakesLong() throws IOException {
    try (ToolNode source = ToolNode.scratch();
        ToolNode target = ToolNode.scratch()) {
      source.write("test", Json.parse("{insert: 'c', documents: [{_id: 1}]}"));
      CompletableFuture<Doc> reminded = new CompletableFuture<>();
      Endpoint slow =
          (database, command) -> {
            assertThat(reminded.join().has("ask")).isTrue();
            return source.run(database, command);
          };
      Endpoint watched =
          (database, command) -> {
            Doc reply = target.run(database, command);
            if (RelayedClone.isReminder(command)) {
              reminded.complete(reply);
            }
            return reply;
          };
      Namespace name = new Namespace("test", "c");
      PrintWriter nowhere = new PrintWriter(Writer.nullWriter());

      var unused =
          new RelayedClone(slow, watched, Map.entry(name, name), Doc.EMPTY, Value.MISSING)
              .run(new Terminal(nowhere, nowhere, false));

      assertThat(target.documentsOf(name)).hasSize(1);
    }
  }
}
