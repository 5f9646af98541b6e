// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

/**
 * Replies that a healthy node does not give on demand; {@link SupportReportTest} has the others.
 */
class AllowListTest {
  private static String shown(String line) {
    BsonDocument reply = new BsonDocument("log", new BsonArray(List.of(new BsonString(line))));
    return AllowList.of("getLog", reply).toJson();
  }

  @Test
  void aStackTraceKeepsItsClassesAndFrames() {
    String trace =
        "java.lang.IllegalStateException: planted\\nplanted\\n\\tat a.B.run(B.java:7)\\n"
            + "Caused by: java.io.IOException: planted";
    assertThat(shown("{id: 7310001, attr: {error: 'planted', trace: '" + trace + "'}}"))
        .contains("java.lang.IllegalStateException", "at a.B.run(B.java:7)", "java.io.IOException")
        .doesNotContain("planted");
  }

  @Test
  void messagesThatQuoteAreLeftOut() {
    assertThat(shown("{id: 51801, msg: 'applied op: {o: {planted: 1}} took 5ms'}"))
        .contains("\"applied op\"")
        .doesNotContain("planted");
    assertThat(shown("{id: 0, msg: 'planted by a library'}")).doesNotContain("planted");
  }

  @Test
  void anUnknownAttributeIsLeftOutEvenIfItIsANumber() {
    assertThat(shown("{id: 1, attr: {documentId: 4711, from: {a: 4711}, durationMillis: 12}}"))
        .contains("\"durationMillis\": 12")
        .doesNotContain("4711");
  }

  @Test
  void aFindingLosesItsTextAndTheKeysOfDocuments() {
    BsonDocument health =
        BsonDocument.parse(
            """
            {problems: [{problem: 'odd', host: 'a:1', text: '4711', differences: [{_id: 4711}]}],
             comparison: {differences: 1, found: [{_id: 4711}]}}
            """);
    assertThat(AllowList.of("replSetHealth", health).toJson())
        .contains("\"odd\"", "\"a:1\"", "\"differences\": 1")
        .doesNotContain("4711");
  }
}
