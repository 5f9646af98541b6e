// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What counts as a difference, and what is tolerated. */
class RepliesTest {
  private static Replies replies(String command, String mongod, String tapdb) {
    return new Replies(
        Values.parseAll(command), BsonDocument.parse(mongod), BsonDocument.parse(tapdb));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {find: 'c'}                 | {results: [{a: 1}, {a: 2}]} | {results: [{a: 2}, {a: 1}]} | true
          {find: 'c', sort: {_id: 1}} | {results: [{a: 1}, {a: 2}]} | {results: [{a: 2}, {a: 1}]} | false
          {getMore: 1}                | {results: [{a: 1}, {a: 2}]} | {results: [{a: 2}, {a: 1}]} | false
          {find: 'c'} | {results: [{a: 1}, {a: 1}]} | {results: [{a: 1}]}             | false
          {find: 'c'} | {results: [{a: 1}]}         | {results: [{a: 1.0}]}           | false
          {find: 'c'} | {results: [{a: 1}]}         | {results: [{a: NumberLong(1)}]} | false
          {find: 'c'} | {results: [{a: 0.0}]}       | {results: [{a: -0.0}]}          | false
          {find: 'c'} | {results: [{a: 1, b: 1}]}   | {results: [{b: 1, a: 1}]}       | false
          {find: 'c'} | {results: [{a: [1, 2]}]}    | {results: [{a: [2, 1]}]}        | false
          {find: 'c'} | {results: [{bag: [1, 2]}]}  | {results: [{bag: [2, 1]}]}      | true
          {find: 'c'} | {code: 2, errmsg: 'a'}      | {errmsg: 'b', code: 2}          | true
          {find: 'c'} | {code: 2, errmsg: 'a'}      | {code: 9, errmsg: 'a'}          | false
          {find: 'c'} | {code: 2, errmsg: 'a'}      | {code: 2, errmsg: 'a', errorLabels: ['x']} | false
          {insert: 'c'} | {n: 1, operationTime: 1}  | {n: 1, operationTime: 2}        | true
          {insert: 'c'} | {n: 1, stored: [{a: 1}]}  | {n: 1, stored: [{a: 2}]}        | false
          {insert: 'c'} | {stored: [new Date(1)]}   | {stored: [new Date(2)]}         | false
          {aggregate: 'c', pipeline: [{$sort: {_id: 1}}, {$skip: 1}]}   | {results: [1, 2]} | {results: [2, 1]} | false
          {aggregate: 'c', pipeline: [{$sort: {_id: 1}}, {$group: {}}]} | {results: [1, 2]} | {results: [2, 1]} | true
          """)
  void valuesTypesCodesLabelsAndDefinedOrdersCount(
      String command, String mongod, String tapdb, boolean agree) {
    assertThat(replies(command, mongod, tapdb).agree()).isEqualTo(agree);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {aggregate: {$ln: 1}}  | {r: 0.1} | {r: 0.10000000000000002} | true
          {aggregate: {$ln: 1}}  | {r: 0.1} | {r: 0.1000001}           | false
          {aggregate: {$ln: 1}}  | {r: 1.0} | {r: 1}                   | false
          {aggregate: {$abs: 1}} | {r: 0.1} | {r: 0.10000000000000002} | false
          {dropDatabase: 1}      | {}       | {dropped: 'test'}        | true
          {dropDatabase: 1}      | {}       | {dropped: 'test', n: 1}  | false
          {update: {u: {a: 1}}}  | {nModified: 1} | {nModified: 0}     | false
          """)
  void aToleranceCoversNothingNextToIt(
      String command, String mongod, String tapdb, boolean isCovered) {
    assertThat(Tolerance.covering(replies(command, mongod, tapdb)).isPresent())
        .isEqualTo(isCovered);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {insert: 1}     | {time: 1}                      | {time: 1}                | true
          {insert: 1}     | {time: 1}                      | {time: 2}                | false
          {delete: 1}     | {profile: [1, 2]}              | {profile: [1]}           | false
          {collMod: 1}    | {oplog: [{o: {a: 1, b: 1}}]}   | {oplog: [{o: {a: 1}}]}   | true
          {collMod: 1}    | {oplog: [{o: {a: 1, b: 1}}]}   | {oplog: [{o: {a: 2}}]}   | false
          {create: 'v'}   | {oplog: [1], definitions: [1]} | {definitions: [1]}       | true
          {create: 'v'}   | {oplog: [1], definitions: [1]} | {definitions: [2]}       | false
          """)
  void whatStandsAroundAResultCounts(String command, String mongod, String tapdb, boolean passes) {
    Replies replies = replies(command, "{around: " + mongod + "}", "{around: " + tapdb + "}");
    assertThat(
            !replies.differAround() || Tolerance.coveringAround(replies.aroundOnly()).isPresent())
        .isEqualTo(passes);
  }

  private static String section(String page, String heading) throws IOException {
    String text = Files.readString(Path.of(System.getProperty("tapdb.root"), "docs", page));
    String level = heading.substring(0, heading.indexOf(' ') + 1);
    return text.split("\n" + heading)[1].split("\n" + level)[0].replaceAll("\\s+", " ");
  }

  @Test
  void everyToleranceIsDocumented() throws IOException {
    String differences =
        section("reference/compatibility.md", "## What differs")
            + section("reference/commands.md", "### The oplog")
            + section("reference/change-streams.md", "## Differences from MongoDB")
            + section("use/collation.md", "## Limits and versions");
    assertThat(
            Stream.concat(
                Stream.concat(Tolerance.ALL.stream(), Tolerance.AROUND.stream())
                    .map(Tolerance::quote),
                Stream.of(Tolerance.OTHER_PLAN, Tolerance.SEVERAL_MISTAKES, Tolerance.AFTER_NULL)))
        .filteredOn(quote -> !differences.contains(quote))
        .as("quotes that are not under \"What differs\"")
        .isEmpty();
  }

  @Test
  void everyHigherCostIsDocumented() throws IOException {
    assertThat(section("reference/query-planner.md", "## Where a query reads more than in MongoDB"))
        .contains(CostTolerance.ALL.stream().map(CostTolerance::quote).toList());
  }
}
