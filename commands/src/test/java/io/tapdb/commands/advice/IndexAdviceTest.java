// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.slow.SlowOperations;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code indexAdvice} advises on one node. */
class IndexAdviceTest {
  private final TestNode node = TestNode.start();

  @BeforeEach
  void fill() {
    node.fill("c", 1, 600, "a: #, b: #, same: 1, text: 't#'");
    watch(0);
  }

  private void watch(int seconds) {
    node.ok("admin", "{setParameter: 1, indexAdviceWatchSeconds: " + seconds + "}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** Creates an index as it is advised. */
  static void follow(TestNode node, Doc advised) {
    DocWriter command =
        new DocWriter()
            .put("createIndexes", Namespace.parse(advised.get("ns").string()).collection());
    command.openArray("indexes").addOpen().put("key", advised.get("key"));
    Doc reply =
        node.run("test", command.copyAll(advised.get("options").doc()).close().close().build());
    assertThat(reply.has("code")).as("%s", reply).isFalse();
  }

  private List<Doc> advice(String part) {
    return node.ok("admin", "{indexAdvice: 1}").get(part).doc().documents();
  }

  private List<String> commands() {
    return advice("create").stream()
        .map(
            index ->
                index.get("command").string().replaceFirst(".*createIndex", "").replace("\"", ""))
        .toList();
  }

  private void index(String name, String spec) {
    node.ok("{createIndexes: 'c', indexes: [{name: '" + name + "', key: " + spec + "}]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          filter: {b: {$gt: 5}, same: 1}, sort: {a: -1}, limit: 3 | ({same: 1, a: -1, b: 1})
          filter: {b: {$gt: 595}}, sort: {a: -1} | ({b: 1})
          filter: {a: 1, text: {$regex: 'x'}} | ({a: 1})
          filter: {absent: null, a: 7} | ({a: 1, absent: 1})
          filter: {same: 1} |
          filter: {a: {$gt: 200}} |
          filter: {text: {$regex: '77'}} |
          filter: {a: {$mod: [300, 1]}} |
          filter: {same: 1, $expr: {$eq: [{$add: ['$a', '$b']}, 4]}} |
          filter: {$or: [{a: 1}, {text: {$regex: '77'}}]} |
          filter: {a: 1}, hint: {$natural: 1} |
          sort: {a: -1} |
          """)
  void anIndexIsAdvisedOnlyIfItHelps(String query, String expected) {
    node.find("{find: 'c', " + query + "}");

    assertThat(commands()).isEqualTo(expected == null ? List.of() : List.of(expected));
  }

  @Test
  void oneIndexServesSeveralShapes() {
    node.ok("{find: 'c', filter: {b: 5}}");
    node.ok("{count: 'c', query: {a: 5, b: 5}}");
    node.ok("{delete: 'c', deletes: [{q: {b: {$lt: 0}}, limit: 0}]}");

    assertThat(commands()).containsExactly("({b: 1, a: 1})");
    assertThat(advice("create").getFirst().get("shapes").doc().size()).isEqualTo(3);
  }

  /** Runs each form of a list page with four optional filters and two orders. */
  private long listTickets(int orgs) {
    List<String> optional = List.of("state", "owner", "priority", "labels");
    long work = 0;
    for (int form = 0; form < 32; form++) {
      StringBuilder filter = new StringBuilder("deletedAt: null, org: " + form % orgs);
      for (int field = 0; field < optional.size(); field++) {
        filter.append(((form >> field) & 1) == 0 ? "" : ", " + optional.get(field) + ": 1");
      }
      String order = form < 16 ? "changed" : "_id";
      work +=
          work("find: 'tickets', filter: {" + filter + "}, limit: 20, sort: {" + order + ": -1}");
    }
    return work;
  }

  @ParameterizedTest
  @CsvSource({"40, false, 2", "2, true, 5"})
  void aListPageGetsAFewIndexesWithMostOfTheGain(int orgs, boolean hasIndex, int most) {
    SplittableRandom random = new SplittableRandom(1);
    DocWriter insert = new DocWriter().put("insert", "tickets").openArray("documents");
    for (int id = 0; id < 2000; id++) {
      insert.addOpen().put("_id", id).put("org", random.nextInt(orgs));
      insert.put("state", random.nextInt(3)).put("owner", random.nextInt(30));
      insert.put("priority", random.nextInt(4)).put("changed", random.nextInt());
      insert.openArray("labels").add(Value.of(id % 10)).add(Value.of(10 + id % 7)).close().close();
    }
    node.run("test", insert.close().build());
    if (hasIndex) {
      node.ok("{createIndexes: 'tickets', indexes: [{name: 'org', key: {org: 1}}]}");
    }
    long before = listTickets(orgs);
    assertThat(advice("create")).hasSizeBetween(1, most).allSatisfy(index -> follow(node, index));
    assertThat(commands()).isEmpty();
    assertThat(advice("shapes"))
        .map(shape -> shape.get("reason").string())
        .doesNotContain("noGain");
    assertThat(listTickets(orgs)).isLessThan(before / 8);
  }

  @Test
  void indexesThatDifferInADirectionAreAdvisedOnlyIfASortNeedsBoth() {
    node.ok("{find: 'c', filter: {same: 1}, sort: {a: 1}, limit: 1}");
    node.ok("{find: 'c', filter: {same: 1}, sort: {a: -1}, limit: 1}");
    assertThat(commands()).hasSize(1);
    index("concealed", "{same: -1, a: 1}, hidden: true");
    assertThat(commands()).isEmpty();
    node.ok("{find: 'c', sort: {same: 1, a: 1}, limit: 1}");
    assertThat(commands()).containsExactly("({same: 1, a: 1})");
  }

  @Test
  void aShortAndRareSearchGetsNoIndexBesideABusyOne() {
    IntStream.range(0, 120).forEach(run -> node.ok("{find: 'c', filter: {a: 5}}"));
    node.ok("{find: 'c', filter: {b: 5}}");
    assertThat(commands()).containsExactly("({a: 1})");
    follow(node, advice("create").getFirst());
    assertThat(commands()).isEmpty();
    assertThat(advice("shapes"))
        .map(shape -> shape.get("reason").string())
        .startsWith("served", "smallGain");
  }

  @Test
  void anIndexSaysWhatItCostsAWrite() {
    node.fill("lists", 1, 200, "list: [#, 0, -#]");
    node.ok("{find: 'lists', filter: {list: 5}}");
    Doc index = advice("create").getFirst();
    assertThat(index.get("keysPerDocument").float64()).isEqualTo(3);
    assertThat(index.get("bytesPerDocument").int64()).isBetween(3 * 9L, 3 * 16L);
  }

  @Test
  void aPoorIndexIsImprovedOnButNotRepeated() {
    index("poor", "{same: 1}");
    index("concealed", "{b: 1}, hidden: true");
    node.ok("{find: 'c', filter: {same: 1, a: 5}}");
    node.ok("{find: 'c', filter: {b: 5}}");

    assertThat(commands()).containsExactly("({a: 1, same: 1})");
  }

  @Test
  void aLongListIsCutAndStillGetsItsIndex() {
    String values =
        IntStream.range(0, 5000).mapToObj(i -> "-" + i).collect(Collectors.joining(","));
    node.ok("{find: 'c', filter: {a: {$in: [" + values + "]}}}");

    assertThat(commands()).containsExactly("({a: 1})");
  }

  @Test
  void aKeyWhoseEntriesWouldFillTheHeapIsNotAdvised() {
    String list =
        IntStream.range(0, 5000).mapToObj(Integer::toString).collect(Collectors.joining(","));
    node.fill("c", 0, 0, "list: [" + list + "], text: '" + "x".repeat(50_000) + "'");
    node.ok("{find: 'c', filter: {list: 5, text: {$gt: 't'}}, projection: {_id: 1}}");

    assertThat(commands()).containsExactly("({list: 1})");
  }

  @Test
  void anIndexThatQuerySettingsForbidIsNotAdvised() {
    node.ok(
        "admin",
        "{setQuerySettings: {find: 'c', filter: {a: 1}, $db: 'test'}, settings: {indexHints:"
            + " {ns: {db: 'test', coll: 'c'}, allowedIndexes: [{$natural: 1}]}}}");
    node.ok("{find: 'c', filter: {a: 1}}");

    assertThat(commands()).isEmpty();
  }

  @Test
  void indexesOfOneKeyWithOtherCollationsGetOtherNames() {
    node.ok("{create: 'german', collation: {locale: 'de'}}");
    node.fill("german", 1, 200, "text: 't#'");
    for (String collation : List.of("{}", "{locale: 'simple'}", "{locale: 'fr', strength: 1}")) {
      node.ok("{find: 'german', filter: {text: 't5'}, collation: " + collation + "}");
    }

    assertThat(advice("create")).hasSize(3).allSatisfy(index -> follow(node, index));
    assertThat(commands()).isEmpty();
  }

  @Test
  void spareIndexesAreUnusedOrCoveredByOneThatStays() {
    index("covered", "{a: 1}");
    node.ok("{count: 'c', query: {a: 2}}");
    index("long", "{a: -1, b: 1}");
    index("otherOrder", "{a: 1, b: 1}, sparse: true");
    index("expiring", "{a: -1}, expireAfterSeconds: 9");
    index("rule", "{text: 1}, unique: true");
    index("collated", "{a: 1}, collation: {locale: 'de'}");
    index("short", "{b: 1}");
    index("idle", "{b: 1, same: 1}");
    for (String name : List.of("long", "otherOrder", "collated", "short")) {
      node.ok("{count: 'c', hint: '" + name + "'}");
    }

    assertThat(advice("drop"))
        .map(index -> index.get("name").string() + " " + index.get("reason").string())
        .containsExactly("idle unused", "covered covered");
    assertThat(advice("drop").getLast().get("coveredBy").string()).isEqualTo("long");
  }

  @Test
  void anIndexIsJudgedOnlyWhenItAndTheCountsAreOldEnough() {
    watch(60);
    index("idle", "{a: 1}");
    assertThat(advice("drop")).isEmpty();
    assertThat(node.ok("admin", "{indexAdvice: 1}").toString()).contains("has counted only since");
    node.clock().advance(62_000);
    assertThat(advice("drop")).hasSize(1);
    index("young", "{b: 1}");
    assertThat(advice("drop")).isEmpty();
    assertThat(node.ok("admin", "{indexAdvice: 1}").toString()).contains("too early to judge 2 ");
  }

  @Test
  void anIndexThatWouldWasteAsMuchAsThePresentOneIsNotAdvised() {
    index("queue", "{same: 1, a: 1, b: 1, text: 1}");
    node.ok("{find: 'c', filter: {same: 1, b: {$gt: 300}}, sort: {a: 1}, limit: 1}");
    assertThat(commands()).isEmpty();
    assertThat(advice("shapes").getFirst().get("reason").string()).isEqualTo("noGain");
  }

  @Test
  void fieldsWhoseNamesAreDataGetOneWildcardIndex() {
    node.fill("things", 1, 300, "tags: {k0: #, k1: #, k2: #, k3: #, k4: #, k5: #}");
    IntStream.range(0, 6)
        .forEach(key -> node.ok("{find: 'things', filter: {'tags.k" + key + "': 5}}"));
    assertThat(commands()).containsExactly("({tags.$**: 1})");
    follow(node, advice("create").getFirst());
    assertThat(commands()).isEmpty();
    assertThat(advice("shapes").getFirst().get("reason").string()).isEqualTo("served");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          find: 'c', filter: {a: 5} | lacksIndex
          find: 'c', filter: {_id: 5} | frequent
          find: 'c', filter: {a: 5}, hint: {$natural: 1} | hint
          find: 'c', sort: {_id: 1}, skip: 500, limit: 5 | skip
          aggregate: 'c', cursor: {}, pipeline: [{$skip: 590}] | skip
          find: 'c', filter: {text: {$regex: '^T77', $options: 'i'}} | caseBlindPattern
          find: 'c', filter: {text: {$regex: '77'}} | openPattern
          find: 'c', filter: {a: {$mod: [300, 1]}} | noGain
          count: 'c', query: {same: 1} | needed
          find: 'series', filter: {v: 5} | timeSeries
          """)
  void everyShapeHasAReason(String request, String reason) {
    node.ok("{create: 'series', timeseries: {timeField: 't'}}");
    node.fill("series", 1, 200, "t: {$date: {$numberLong: '#'}}, v: #");
    node.ok("{" + request + "}");
    assertThat(advice("shapes"))
        .filteredOn(shape -> !shape.get("command").string().equals("insert"))
        .map(shape -> shape.get("reason").string())
        .containsExactly(reason);
  }

  @Test
  void theStatisticsShowPlanningBesideTheWork() {
    index("a", "{a: 1}");
    index("same", "{same: 1}");
    node.ok("{find: 'c', filter: {same: 1, a: 5}}");
    String stages = "[{$queryStats: {}}, {$match: {'metrics.planningExamined.sum': {$gt: 0}}}]";
    assertThat(node.ok("admin", "{aggregate: 1, cursor: {}, pipeline: " + stages + "}").toString())
        .contains("same");
  }

  @Test
  void anIndexThatAHintNamesIsNotCovered() {
    index("long", "{a: 1, b: 1}");
    index("short", "{a: 1}");
    node.ok("{count: 'c', hint: 'long'}");
    node.ok("{delete: 'c', deletes: [{q: {a: 5}, limit: 1, hint: {a: 1}}]}");
    assertThat(advice("drop")).isEmpty();
  }

  @Test
  void aCollectionWithoutRoomForTheAdviceGetsAWarning() {
    node.ok("{create: 'full'}");
    String indexes =
        IntStream.range(0, 62)
            .mapToObj(i -> "{name: 'f" + i + "', key: {f" + i + ": 1}}")
            .collect(Collectors.joining(","));
    node.ok("{createIndexes: 'full', indexes: [" + indexes + "]}");
    node.fill("full", 1, 100, "a: #, b: #");
    node.ok("{find: 'full', filter: {a: 1}}");
    assertThat(node.ok("admin", "{indexAdvice: 1}").toString()).doesNotContain("can have only");
    node.ok("{find: 'full', filter: {b: 1}}");
    assertThat(node.ok("admin", "{indexAdvice: 1}").toString())
        .contains("test.full can have only 64 indexes, so drop 1 ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          distinct: 'c', key: 'same' | ({same: 1})
          distinct: 'c', key: 'absent' |
          distinct: 'c', key: 'a' |
          aggregate: 'c', cursor: {}, pipeline: [{$group: {_id: '$same'}}] | ({same: 1})
          aggregate: 'c', cursor: {}, pipeline: [{$group: {_id: '$same', n: {$sum: 1}}}] |
          aggregate: 'c', cursor: {}, pipeline: [{$sort: {same: 1, a: -1}}, {$group: {_id: '$same', b: {$first: '$b'}}}] | ({same: 1, a: -1})
          aggregate: 'c', cursor: {}, pipeline: [{$group: {_id: '$same', b: {$top: {sortBy: {a: -1}, output: '$b'}}}}] | ({same: 1, a: -1})
          find: 'lists', filter: {'list.key': 'k', 'list.value': 5} | ({list.value: 1})
          find: 'lists', filter: {'list.all': 0, 'list.own': 5} | ({list.own: 1})
          """)
  void groupsAndArraysGetTheIndexThatCuresThem(String request, String expected) {
    node.fill("lists", 1, 200, "list: [{key: 'k', value: #, all: [0, 1], own: [#, 0]}]");
    long before = work(request);
    assertThat(commands()).isEqualTo(expected == null ? List.of() : List.of(expected));
    advice("create").forEach(index -> follow(node, index));
    assertThat(commands()).isEmpty();
    assertThat(advice("drop")).isEmpty();
    assertThat(work(request)).isLessThanOrEqualTo(expected == null ? before : before / 10);
  }

  @Test
  void distinctValuesBehindAPoorIndexGetABetterOne() {
    index("poor", "{same: 1}");
    node.ok("{update: 'c', updates: [{q: {}, u: {$set: {kind: true}}, multi: true}]}");
    node.ok("{distinct: 'c', key: 'kind', query: {same: 1}}");
    assertThat(commands()).containsExactly("({same: 1, kind: 1})");
    follow(node, advice("create").getFirst());
    assertThat(commands()).isEmpty();
  }

  private long work(String request) {
    SlowOperations counters = node.context().requestHooks().slow();
    long before = counters.keysExamined() + counters.documentsExamined();
    node.ok("{" + request + "}");
    return counters.keysExamined() + counters.documentsExamined() - before;
  }

  @Test
  void itCanBeLimited() {
    node.fill("d", 1, 200, "a: #");
    node.ok("{find: 'c', filter: {a: 1}}");
    node.ok("{find: 'd', filter: {a: 1}}");

    assertThat(node.ok("admin", "{indexAdvice: 1, limit: 1}").toString())
        .contains("test.c")
        .doesNotContain("test.d");
    assertThat(node.ok("admin", "{indexAdvice: 1, database: 'test', collection: 'd'}").toString())
        .contains("test.d")
        .doesNotContain("test.c");
    node.fails("admin", 2, "{indexAdvice: 1, limit: 0}");
    node.fails("admin", 2, "{indexAdvice: 1, collection: 'c'}");
    node.ok("{drop: 'c'}");
    assertThat(commands()).hasSize(1);
  }
}
