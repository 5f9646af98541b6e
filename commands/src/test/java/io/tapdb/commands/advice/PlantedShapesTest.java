// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import static io.tapdb.commands.TestNode.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.slow.SlowOperations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Twenty slow shapes among ten thousand others are named in order, and the advice cures them. */
@Tag("full")
class PlantedShapesTest {
  private static final int DOCUMENTS = 4000;

  /** Each line is a request, in which # stands for a value that changes. */
  private static final List<String> PLANTED =
      """
      {find: 'c', filter: {equal: #}}
      {find: 'c', filter: {half: 1, other: #}, projection: {_id: 1}}
      {find: 'c', filter: {range: {$gte: #, $lt: 130}}}
      {find: 'c', filter: {}, sort: {order: -1}, limit: 5}
      {find: 'c', filter: {third: 1, text: {$gt: 't'}}, sort: {order2: -1, _id: 1}, limit: 10}
      {find: 'c', filter: {listed: {$in: [#, 7, 9]}}, sort: {order: 1}, skip: 1, limit: 2}
      {find: 'c', filter: {$or: [{left: #}, {right: {$lt: 4}}]}}
      {find: 'c', filter: {name: 'NAME#'}, collation: {locale: 'de', strength: 2}}
      {find: 'c', filter: {text: {$regex: '^t#'}}}
      {find: 'c', filter: {tags: 'tag#', marks: 1}}
      {find: 'c', filter: {items: {$elemMatch: {sku: #, count: {$gt: 0}}}}}
      {find: 'view', filter: {renamed: #}}
      {count: 'c', query: {state: {$ne: 'done'}}}
      {distinct: 'c', key: 'half', query: {'nested.code': #}}
      {aggregate: 'c', pipeline: [{$match: {$expr: {$eq: ['$computed', '$$v']}}}, {$count: 'n'}], let: {v: #}, cursor: {}}
      {aggregate: 'few', pipeline: [{$lookup: {from: 'c', localField: '_id', foreignField: 'foreign', as: 'r'}}], cursor: {}}
      {aggregate: 'few', pipeline: [{$lookup: {from: 'c', let: {id: '$_id'}, pipeline: [{$match: {$expr: {$eq: ['$owner', '$$id']}}}], as: 'r'}}], cursor: {}}
      {update: 'c', updates: [{q: {updated: #}, u: {$inc: {n: 1}}, multi: true}]}
      {delete: 'c', deletes: [{q: {deleted: -#}, limit: 1}]}
      {findAndModify: 'c', query: {queue: 0}, sort: {due: 1}, update: {$inc: {due: 9000}}}
      """
          .lines()
          .toList();

  private final TestNode node = TestNode.start();

  @AfterEach
  void stop() {
    node.close();
  }

  private void fill() {
    DocWriter insert = new DocWriter().put("insert", "c").openArray("documents");
    for (int id = 1; id <= DOCUMENTS; id++) {
      insert.addOpen().put("_id", id).put("half", id % 2).put("third", id % 3).put("queue", id % 2);
      String same =
          "equal other range order order2 listed left right hidden computed foreign owner updated deleted due";
      for (String field : same.split(" ", -1)) {
        insert.put(field, id);
      }
      insert.put("name", "name" + id).put("text", "t" + id).put("state", id < 9 ? "new" : "done");
      insert.putTexts("tags", List.of("all", "tag" + id)).open("nested").put("code", id).close();
      insert.openArray("marks").add(Value.of(1)).add(Value.of(2)).close();
      insert.openArray("items").addOpen().put("sku", id).put("count", 1).close().close().close();
    }
    assertThat(node.run("test", insert.close().build()).get("n").int32()).isEqualTo(DOCUMENTS);
    node.fill("few", 1, 5, "");
    node.ok("{create: 'view', viewOn: 'c', pipeline: [{$project: {renamed: '$hidden'}}]}");
  }

  /** The work of a request, by counters that the statistics have no part in. */
  private long work(String request, int value) {
    long before = examined();
    node.ok(request.replace("#", Integer.toString(value)));
    return examined() - before;
  }

  private long examined() {
    SlowOperations counters = node.context().requestHooks().slow();
    return counters.keysExamined() + counters.documentsExamined();
  }

  private void flood(int from, int to) {
    for (int i = from; i < to; i++) {
      node.ok("{find: '" + (i % 2 == 0 ? "c" : "few") + "', filter: {_id: 1, f" + i + ": 1}}");
      // slowly enough that each gets an entry, and displaces another
      node.clock().advance(1);
    }
  }

  @Test
  void theAdviceNamesAndCuresThem() {
    node.ok("admin", "{setParameter: 1, indexAdviceWatchSeconds: 0}");
    fill();
    flood(0, 5000);
    Map<String, Long> once = new HashMap<>();
    List<Long> totals = new ArrayList<>();
    for (String request : PLANTED) {
      once.put(request, work(request, 120));
      long total = once.get(request);
      for (int run = 0; run < PLANTED.indexOf(request) * 7 % 5; run++) {
        total += work(request, 121 + run);
      }
      totals.add(total);
    }
    flood(5000, 10_000);
    assertThat(at(node.ok("{serverStatus: 1}"), "metrics.queryStats.numEvicted").int64())
        .isPositive();

    Doc advice = node.ok("admin", "{indexAdvice: 1, limit: 30}");
    List<Doc> named = advice.get("shapes").doc().documents().subList(0, PLANTED.size());
    assertThat(named.stream().map(shape -> shape.get("work").int64()))
        .containsExactlyElementsOf(totals.stream().sorted(Comparator.reverseOrder()).toList());
    assertThat(named)
        .allSatisfy(
            shape -> {
              long work = shape.get("work").int64();
              assertThat(shape.get("workSaved").int64())
                  .as("%s", shape)
                  .isBetween(work * 9 / 10, work);
            });
    List<Doc> create = advice.get("create").doc().documents();
    assertThat(create.stream().map(index -> -index.get("workSaved").int64()).toList()).isSorted();
    assertThat(node.find("{listIndexes: 'c'}")).hasSize(1);

    create.forEach(index -> IndexAdviceTest.follow(node, index));
    assertNothingIsAdvised();
    assertThat(PLANTED)
        .allSatisfy(
            request ->
                assertThat(work(request, 120)).as(request).isLessThan(once.get(request) / 10));
    assertNothingIsAdvised();
  }

  private void assertNothingIsAdvised() {
    Doc advice = node.ok("admin", "{indexAdvice: 1, limit: 100}");
    assertThat(advice.get("create").doc().documents()).isEmpty();
    assertThat(
            advice.get("drop").doc().documents().stream()
                .map(index -> index.get("reason").string()))
        .as("%s", advice.get("drop"))
        .doesNotContain("unused");
  }
}
