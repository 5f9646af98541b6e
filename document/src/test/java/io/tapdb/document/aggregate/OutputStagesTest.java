// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.aggregate.PipelineFixture.documents;
import static io.tapdb.document.aggregate.PipelineFixture.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Merge.WhenMatched;
import io.tapdb.document.aggregate.Merge.WhenNotMatched;
import io.tapdb.document.bson.Json;
import org.junit.jupiter.api.Test;

class OutputStagesTest {
  private static void refused(int code, String pipeline) {
    TapdbException refusal =
        catchThrowableOfType(
            TapdbException.class, () -> parse(pipeline).output().target("test").toString());
    assertThat(refusal).as(pipeline).isNotNull();
    assertThat(refusal.code().code()).as("%s: %s", pipeline, refusal.getMessage()).isEqualTo(code);
  }

  private static Namespace target(String stage) {
    return parse("[{$match: {}}, " + stage + "]").output().target("test");
  }

  private static Merge merge(String argument) {
    return (Merge) parse("[{$merge: " + argument + "}]").output();
  }

  @Test
  void theTargetIsInTheDatabaseOfTheAggregationUnlessNamed() {
    assertThat(target("{$out: 'o.p'}")).isEqualTo(new Namespace("test", "o.p"));
    assertThat(target("{$out: {db: 'd', coll: 'o'}}")).isEqualTo(new Namespace("d", "o"));
    assertThat(target("{$merge: 'o.p'}")).isEqualTo(new Namespace("test", "o.p"));
    assertThat(target("{$merge: {into: 'o.p'}}")).isEqualTo(new Namespace("test", "o.p"));
    assertThat(target("{$merge: {into: {coll: 'o'}}}")).isEqualTo(new Namespace("test", "o"));
    assertThat(target("{$merge: {into: {db: 'd', coll: 'o'}}}")).isEqualTo(new Namespace("d", "o"));
  }

  @Test
  void aMergeHasDefaults() {
    Merge merge = merge("'o'");
    assertThat(merge.on()).extracting(Object::toString).containsExactly("_id");
    assertThat(merge.whenMatched()).isEqualTo(WhenMatched.MERGE);
    assertThat(merge.whenNotMatched()).isEqualTo(WhenNotMatched.INSERT);
    assertThat(merge.let()).isEmpty();
    Merge other =
        merge("{into: 'o', on: ['a.b', 'c'], whenMatched: 'replace', whenNotMatched: 'fail'}");
    assertThat(other.on()).extracting(Object::toString).containsExactly("a.b", "c");
    assertThat(other.whenMatched()).isEqualTo(WhenMatched.REPLACE);
    assertThat(other.whenNotMatched()).isEqualTo(WhenNotMatched.FAIL);
  }

  @Test
  void theVariablesOfAPipelineComeFromTheRow() {
    var row = Json.parse("{_id: 1, n: 2}");
    assertThat(
            merge("{into: 'o', whenMatched: []}").variables(row, Operation.UNSTOPPABLE).toString())
        .isEqualTo("{new={\"_id\": 1, \"n\": 2}}");
    assertThat(
            merge("{into: 'o', let: {m: {$add: ['$n', 1]}}, whenMatched: []}")
                .variables(row, Operation.UNSTOPPABLE)
                .toString())
        .isEqualTo("{m=3, new={\"_id\": 1, \"n\": 2}}");
    assertThat(
            merge("{into: 'o', let: {m: '$n'}, whenMatched: [], whenNotMatched: 'discard'}")
                .variables(row, Operation.UNSTOPPABLE)
                .toString())
        .isEqualTo("{m=2}");
  }

  @Test
  void explainingReadsTheRowsAndReturnsNone() {
    PipelineFixture fixture = new PipelineFixture();
    for (String stage : new String[] {"{$out: 'o'}", "{$merge: {into: 'o'}}"}) {
      var pipeline = parse("[{$limit: 5}, " + stage + "]");
      assertThat(pipeline.stages().getLast().describe()).hasToString(Json.parse(stage).toString());
      assertThat(pipeline.withoutOutput().stages()).hasSize(1);
      try (var rows =
          pipeline.run(fixture.rows(documents("[{a: 1}, {a: 2}]")), fixture.context(1000, null))) {
        assertThat(rows.next()).isNull();
      }
      assertThat(fixture.open()).isZero();
    }
    assertThat(parse("[{$limit: 5}]").output()).isNull();
  }

  @Test
  void theyMustBeLastAndNotInsideOthers() {
    for (String stage : new String[] {"{$out: 'o'}", "{$merge: 'o'}"}) {
      refused(40601, "[" + stage + ", {$match: {}}]");
      refused(40601, "[" + stage + ", " + stage + "]");
      refused(40600, "[{$facet: {a: [" + stage + "]}}]");
      refused(51047, "[{$lookup: {from: 'c', pipeline: [" + stage + "], as: 'x'}}]");
      refused(31441, "[{$unionWith: {coll: 'c', pipeline: [" + stage + "]}}]");
    }
  }

  @Test
  void malformedTargetsOfOutAreRefused() {
    refused(16990, "[{$out: 1}]");
    refused(73, "[{$out: ''}]");
    refused(73, "[{$out: {db: 'a.b', coll: 'c'}}]");
    refused(40414, "[{$out: {coll: 'c'}}]");
    refused(40414, "[{$out: {db: 'd'}}]");
    refused(14, "[{$out: {db: 'd', coll: 1}}]");
    refused(40415, "[{$out: {db: 'd', coll: 'c', mode: 'x'}}]");
    refused(14, "[{$out: {db: 'd', coll: 'c', timeseries: 't'}}]");
    refused(17385, "[{$out: 'system.x'}]");
    refused(31321, "[{$out: {db: 'config', coll: 'x'}}]");
  }

  @Test
  void malformedMergesAreRefused() {
    refused(14, "[{$merge: 1}]");
    refused(73, "[{$merge: ''}]");
    String[][] rows = {
      {"40414", "on: 'a'"},
      {"40415", "into: 'o', foo: 1"},
      {"51178", "into: 1"},
      {"5786800", "into: ''"},
      {"5786801", "into: {db: 'd'}"},
      {"5786801", "into: {coll: ''}"},
      {"40415", "into: {coll: 'c', foo: 1}"},
      {"14", "into: {coll: 1}"},
      {"31319", "into: 'system.x'"},
      {"31320", "into: {db: 'admin', coll: 'x'}"},
      {"51186", "into: 'o', on: 1"},
      {"51187", "into: 'o', on: []"},
      {"51134", "into: 'o', on: ['a', 1]"},
      {"31465", "into: 'o', on: ['a', 'a']"},
      {"40352", "into: 'o', on: ''"},
      {"16410", "into: 'o', on: '$a'"},
      {"51191", "into: 'o', whenMatched: 1"},
      {"2", "into: 'o', whenMatched: 'pipeline'"},
      {"2", "into: 'o', whenMatched: 'insert'"},
      {"2", "into: 'o', whenNotMatched: 'merge'"},
      {"14", "into: 'o', whenNotMatched: 1"},
      {"51181", "into: 'o', whenMatched: 'fail', whenNotMatched: 'fail'"},
      {"51181", "into: 'o', whenMatched: 'fail', whenNotMatched: 'discard'"},
      {"51181", "into: 'o', whenMatched: 'keepExisting', whenNotMatched: 'fail'"},
      {"51181", "into: 'o', whenMatched: 'keepExisting', whenNotMatched: 'discard'"},
      {"51199", "into: 'o', let: {a: 1}"},
      {"14", "into: 'o', let: 1, whenMatched: []"},
      {"51273", "into: 'o', let: {new: '$a'}, whenMatched: []"},
      {"9", "into: 'o', let: {A: '$a'}, whenMatched: []"},
    };
    for (String[] row : rows) {
      refused(Integer.parseInt(row[0]), "[{$merge: {" + row[1] + "}}]");
    }
  }
}
