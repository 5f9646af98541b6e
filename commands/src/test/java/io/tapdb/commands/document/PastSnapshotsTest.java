// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import static io.tapdb.commands.TestNode.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.ScriptedMembership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Snapshots that nobody has read before, after more writes than memory keeps. */
@Tag("full")
class PastSnapshotsTest {
  private static final int DOCUMENTS = 100;

  /** A round writes a quarter of a memtable, and memory keeps five memtables. */
  private static final int ROUNDS = 44;

  private static final String PADDING = "x".repeat(10_000);

  private final ScriptedMembership set = new ScriptedMembership();
  private final TestNode node = TestNode.with().membership(set).largeLog().start();
  private final Random random = new Random(1);
  private final List<Moment> moments = new ArrayList<>();
  private String read = "find: 'c', projection: {padding: 0}, sort: {_id: 1}";

  /** What a read returned when that time was the present. */
  private record Moment(String time, String read, String found) {}

  @BeforeEach
  void lead() {
    set.become(ScriptedMembership.config(1), MemberState.PRIMARY, 0);
    node.commitsAlone(set);
    node.threads().advance(5000);
    node.fill("c", 1, DOCUMENTS, "a: #, b: 0");
    node.ok("{createIndexes: 'c', indexes: [{key: {a: 1}, name: 'a'}]}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String write(String command) {
    Doc reply = node.ok("{" + command + ", writeConcern: {w: 'majority'}}");
    node.allowFlush();
    node.threads().advance(100);
    return TestNode.show(reply, "opTime.ts");
  }

  private void round(int number) {
    int id = 1 + random.nextInt(DOCUMENTS);
    write("delete: 'c', deletes: [{q: {_id: " + id + "}, limit: 1}]");
    write("insert: 'c', documents: [{_id: " + id + ", a: " + -number + ", b: " + number + "}]");
    String time =
        write(
            "update: 'c', updates: [{q: {}, multi: true, u: [{$set: {a: {$add: ['$a', 1]},"
                + (" padding: '" + number + PADDING + "'}}]}]"));
    moments.add(new Moment(time, read, node.find("{" + read + "}").toString()));
  }

  private String at(Moment moment) {
    return "{"
        + moment.read()
        + ", readConcern: {level: 'snapshot', atClusterTime: "
        + moment.time()
        + "}}";
  }

  @Test
  void eachShowsWhatWasThereAtItsTime() {
    for (int round = 0; round < ROUNDS; round++) {
      if (round == 6) {
        read = "find: 'c', projection: {padding: 0}, hint: 'a'";
      } else if (round == 13) {
        write("createIndexes: 'c', indexes: [{key: {b: 1}, name: 'b'}]");
        read = "find: 'c', projection: {padding: 0}, hint: 'b'";
      }
      round(round);
    }
    write("drop: 'c'");
    Collections.shuffle(moments, random);

    for (Moment moment : moments) {
      assertThat(node.find(at(moment)).toString()).as(moment.time()).isEqualTo(moment.found());
    }
  }

  @Test
  void aTransactionBeginsAtOne() {
    for (int round = 0; round < ROUNDS; round++) {
      round(round);
    }
    String read = at(moments.get(8));
    String inTransaction =
        read.substring(0, read.length() - 1)
            + ", lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}},"
            + " txnNumber: {$numberLong: '1'}, autocommit: false, startTransaction: true}";

    assertThat(node.find(inTransaction).toString()).isEqualTo(moments.get(8).found());
  }

  @Test
  void theyEndWithTheirTime() {
    for (int round = 0; round < ROUNDS; round++) {
      round(round);
    }
    node.threads().advance(400_000);

    node.fails(239, at(moments.get(8)));
  }
}
