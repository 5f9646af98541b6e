// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import org.junit.jupiter.api.Test;

class TruncatedCommandTest {
  private static Doc shown(Doc command) {
    DocWriter into = new DocWriter();
    TruncatedCommand.write("command", command, into);
    return into.build().get("command").doc();
  }

  private static Doc insert(int documents) {
    DocWriter command = new DocWriter().put("insert", "c").openArray("documents");
    for (int i = 0; i < documents; i++) {
      command.addOpen().put("_id", i).put("text", "some text").close();
    }
    return command.close().put("ordered", true).build();
  }

  @Test
  void aSmallCommandIsShownWhole() {
    Doc command = insert(3);
    assertThat(shown(command)).hasToString(command.toString());
  }

  @Test
  void ofALargeBatchTheBeginningIsShown() {
    String text = shown(insert(100_000)).get("$truncated").string();
    assertThat(text)
        .hasSizeBetween(2000, 4096)
        .startsWith("{\"insert\": \"c\", \"documents\": [{\"_id\": 0, \"text\": \"some text\"}, ");
  }

  private static Doc commented(Doc command, String comment) {
    return new DocWriter().copyAll(command).put("comment", comment).build();
  }

  @Test
  void theCommentStandsBesideTheBeginningWithoutItsSecrets() {
    Doc shown = shown(commented(insert(1000), "from mongodb://ann:secret@host"));
    assertThat(shown.firstName()).isEqualTo("$truncated");
    assertThat(shown.get("comment").string())
        .startsWith("from mongodb://")
        .doesNotContain("secret");
  }

  @Test
  void aLongCommentTruncatesNothingUnlessItIsHuge() {
    Doc command = commented(insert(3), "x".repeat(10_000));
    assertThat(shown(command)).hasToString(command.toString());

    Doc huge = shown(commented(insert(3), "x".repeat(TruncatedCommand.MAX_COMMENT_BYTES)));
    assertThat(huge.size()).isOne();
    assertThat(huge.get("$truncated").string()).isEqualTo(insert(3).toString());
  }

  @Test
  void theLogStillBeginsWithTheNameOfTheCommand() {
    Doc batch = insert(1000);
    Doc named = TruncatedCommand.of(batch, batch, Value.MISSING, true);
    assertThat(named.toString()).startsWith("{\"insert\": \"c\", \"$truncated\": ");

    Doc explain = new DocWriter().put("explain", batch).build();
    named = TruncatedCommand.of(explain, explain, Value.MISSING, true);
    assertThat(named.toString()).startsWith("{\"explain\": \"...\", \"$truncated\": ");
  }

  @Test
  void oneLargeValueIsLeftOut() {
    Doc command =
        Json.parse("{find: 'c', filter: {a: 1, b: {c: '" + "x".repeat(5000) + "'}}, limit: 1}");
    assertThat(shown(command).get("$truncated").string())
        .startsWith("{\"find\": \"c\", \"filter\": {\"a\": 1, \"b\": {}}");
  }
}
