// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class UnderstudyTest {
  @TempDir Path scratch;

  @Test
  void itServesEveryRequestOfTheScriptAndLeavesNoFile() throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(1);
    try (Understudy understudy = new Understudy(scratch.resolve("rehearsal"), random)) {
      understudy.start();
      understudy.reelect();
      try (ScriptClient client = understudy.connect()) {
        Script script = new Script(random);
        script.setUp(client);
        script.interlude(client);
        for (int i = 0; i < 500; i++) {
          script.sendAny(client);
          client.receive();
        }
        Doc status = client.call("admin", new DocWriter().put("serverStatus", 1));
        Doc documents = status.get("metrics").doc().get("document").doc();
        assertThat(documents.values(Numbers::toLong)).as("%s", documents).doesNotContain(0L);
        assertThatThrownBy(() -> client.call("admin", new DocWriter().put("noSuchCommand", 1)))
            .hasMessageContaining("a request has failed");
      }
    }
    assertThat(scratch).isEmptyDirectory();
  }
}
