// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.shape.ShapeTotals;
import io.tapdb.replica.shape.TimeWindow;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The windows, orders, plans and applications in the shapes of {@code indexAdvice}. */
class ListingTest {
  private static final String SCAN = "{find: 'c', filter: {a: 5}}";

  private final TestNode node = TestNode.start();

  @BeforeEach
  void fill() {
    node.fill("c", 1, 300, "a: #, b: #");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Doc advice(String options) {
    return node.ok("admin", "{indexAdvice: 1, " + options + "}");
  }

  private List<Doc> shapes(String options) {
    return advice(options).get("shapes").doc().documents().stream()
        .filter(row -> !row.get("command").string().equals("insert"))
        .toList();
  }

  private List<Long> calls(String options) {
    return shapes(options).stream().map(row -> row.get("execCount").int64()).toList();
  }

  private void pass(Duration time) {
    node.clock().advance(time.toMillis());
  }

  @Test
  void aWindowCountsOnlyItsExecutionsAndLeavesTheAdviceAlone() {
    node.ok(SCAN);
    pass(Duration.ofHours(2));
    node.ok(SCAN);
    pass(Duration.ofMinutes(7));
    node.ok(SCAN);

    assertThat(calls("window: '5m'")).containsExactly(1L);
    assertThat(calls("window: '1h'")).containsExactly(2L);
    assertThat(calls("window: '24h'")).containsExactly(3L);
    assertThat(
            node.clock().millis()
                - TestNode.at(advice("window: '5m'"), "members.0.shapesSince").int64())
        .isBetween(300_000L, 360_000L);

    pass(Duration.ofMinutes(7));
    assertThat(calls("window: '5m'")).isEmpty();
    assertThat(calls("window: 'all'")).containsExactly(3L);
    assertThat(TestNode.at(advice("window: '5m'"), "create.0.work").int64()).isEqualTo(900);
  }

  @Test
  void theOrderIsChosenAmongAllShapesAndNotOnlyTheCostliest() {
    for (int i = 0; i < 2 * MemberCosts.MAX_SHAPES + 10; i++) {
      node.ok("{find: 'c', filter: {_id: {$lt: 9}, f" + i + ": 1}}");
    }
    for (int i = 0; i < 3; i++) {
      node.ok("{find: 'c', filter: {_id: 1}}");
    }

    assertThat(calls("limit: 1, sort: 'calls'")).containsExactly(3L);
    assertThat(calls("limit: 2")).doesNotContain(3L);
  }

  @Test
  void thePlanIsThatOfARecentExecution() {
    node.ok(SCAN);
    assertThat(shapes("sort: 'time'").getFirst().get("planSummary").string()).isEqualTo("COLLSCAN");

    node.ok("{createIndexes: 'c', indexes: [{name: 'a', key: {a: 1}}]}");
    pass(Duration.ofMinutes(7));
    node.ok(SCAN);

    Doc recent = shapes("window: '5m', sort: 'meanTime'").getFirst();
    assertThat(recent.get("planSummary").string()).isEqualTo("IXSCAN {\"a\": 1}");
    assertThat(recent.get("reason").string()).isEqualTo("frequent");
    assertThat(shapes("window: 'all'").getFirst().get("reason").string()).isEqualTo("served");
  }

  @Test
  void cursorsAndTheStatementsOfAWriteHaveTheirOwnPlans() {
    node.find("{find: 'c', filter: {_id: {$gt: 0}}, batchSize: 50}");
    node.ok(
        "admin",
        "{bulkWrite: 1, nsInfo: [{ns: 'test.c'}], ops: [{delete: 0, filter: {a: 100}},"
            + " {insert: 0, document: {}}, {update: 0, filter: {_id: 1}, updateMods: {$set: {b: 0}}}]}");

    assertThat(advice("sort: 'work'").get("shapes").doc().documents())
        .extracting(
            row ->
                row.get("command").string()
                    + " "
                    + (row.has("planSummary") ? row.get("planSummary").string() : "-"))
        .containsOnly("find IXSCAN {\"_id\": 1}", "delete COLLSCAN", "update IDHACK", "insert -");
  }

  @Test
  void aShapeNamesTheApplicationsThatRanItWithinTheWindow() {
    runAs("reports");
    pass(Duration.ofMinutes(7));
    runAs("checkout");
    node.ok(SCAN);

    assertThat(appNames("all")).containsExactly("checkout", "reports");
    assertThat(appNames("5m")).containsExactly("checkout");
  }

  private void runAs(String application) {
    Connection from = new Connection(77, "there");
    String hello =
        "{hello: 1, client: {application: {name: '"
            + application
            + "'}, driver: {name: 'd', version: '1'}, os: {type: 'o'}}}";
    for (String request : List.of(hello, SCAN)) {
      var pending = node.begin(from, "test", Json.parse(request).toByteArray());
      node.threads().settle();
      assertThat(pending.reply().has("code")).as("%s", pending.reply()).isFalse();
    }
  }

  private List<String> appNames(String window) {
    return shapes("window: '" + window + "'")
        .getFirst()
        .get("appNames")
        .doc()
        .values(Value::string);
  }

  @Test
  void theRowOfAnOlderMemberCountsInNoWindow() {
    node.ok(SCAN);
    Doc row = TestNode.at(node.ok("admin", "{_queryCosts: 1}"), "shapes.0").doc();
    Doc older = new DocWriter().copyAllBut(row, "listed").build();

    assertThat(ShapeCost.decode(older, new Listing(null, "work")).listed().totals().work())
        .isEqualTo(300);
    assertThat(ShapeCost.decode(older, new Listing(TimeWindow.HOUR, "work")).listed().totals())
        .isEqualTo(ShapeTotals.NONE);
  }

  @Test
  void anUnknownWindowOrOrderIsRefusedWithTheChoices() {
    assertThat(node.fails("admin", 2, "{indexAdvice: 1, window: '2h'}"))
        .contains("5m, 1h, 24h or all");
    assertThat(node.fails("admin", 2, "{indexAdvice: 1, sort: 'size'}"))
        .contains("work, time, calls or meanTime");
    node.fails("admin", 14, "{indexAdvice: 1, window: 5}");
  }
}
