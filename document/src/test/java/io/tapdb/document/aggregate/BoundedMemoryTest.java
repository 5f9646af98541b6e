// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.collation.RandomCollations;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.sort.CountingSpill;
import io.tapdb.document.sort.Spill;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stages spill what exceeds their memory, and large values are limited by the shared memory. */
@Tag("full")
class BoundedMemoryTest {
  private static final List<Doc> ONE = List.of(new DocWriter().put("n", 50_000).build());

  private final PipelineFixture fixture = new PipelineFixture();
  private final MemoryAccount shared = MemoryAccount.root("operations", 8 << 20);
  private final Operation operation = chargedTo(shared.open());

  private static Operation chargedTo(Reservation reservation) {
    return new Operation() {
      @Override
      public void checkForInterrupt() {}

      @Override
      public Reservation memory() {
        return reservation;
      }
    };
  }

  private List<String> run(
      String stages, Collation collation, List<Doc> rows, long memory, Spill spill) {
    // the parsed form stays charged until its request ends, unlike what the stages hold
    try (Reservation parsed = shared.open()) {
      ParseContext parsing =
          new ParseContext(chargedTo(parsed), 0, Seeds.random(1)).withCollation(collation);
      Pipeline pipeline =
          Pipeline.parse(value("[" + stages + "]"), new PipelineContext(parsing, Map.of()));
      StageContext context =
          new StageContext(
              operation, memory, spill, Seeds.random(2), (name, inner) -> new ListRows(rows));
      return fixture.run(pipeline, rows, context).stream().map(Doc::toString).toList();
    }
  }

  private List<String> compute(String expression) {
    return run("{$project: {v: " + expression + "}}", Collation.SIMPLE, ONE, 1 << 20, null);
  }

  @Test
  void spillingChangesNoResult() {
    List<String> pipelines =
        List.of(
            "{$sort: {s: -1}}",
            "{$group: {_id: '$s', all: {$push: '$_id'}, l: {$last: '$s'}}}, {$sort: {_id: 1}}",
            "{$group: {_id: null, all: {$push: '$$ROOT'}, set: {$addToSet: '$s'}}}",
            "{$bucketAuto: {groupBy: '$s', buckets: 7, output: {all: {$push: '$_id'}}}}",
            "{$facet: {n: [{$count: 'n'}], top: [{$sort: {s: 1}}, {$limit: 3}], all: []}}",
            "{$sample: {size: 150}}");
    Seeds.forEach(
        10,
        random -> {
          Collation collation =
              random.nextBoolean() ? Collation.SIMPLE : RandomCollations.collation(random);
          List<Doc> rows = new ArrayList<>();
          for (int i = 0; i < 300; i++) {
            rows.add(
                new DocWriter().put("_id", i).put("s", RandomCollations.text(random, 2)).build());
          }
          for (String stages : pipelines) {
            CountingSpill spill = new CountingSpill();
            assertThat(run(stages, collation, rows, random.nextInt(500, 3000), spill))
                .as(stages)
                .isEqualTo(run(stages, collation, rows, 1 << 20, null));
            assertThat(spill.open()).isZero();
            failsWith(292, stages, () -> run(stages, collation, rows, 3000, null));
          }
        });
  }

  @Test
  void whatAnExpressionHoldsAtOneTimeIsLimited() {
    String range = "{$range: [0, '$n']}";
    String many = (range + ",").repeat(19) + range;
    String megabyte =
        "{$reduce: {input: {$range: [0, 20]}, initialValue: 'x',"
            + " in: {$concat: ['$$value', '$$value']}}}";
    for (String expression :
        List.of(
            "{$range: [0, 1000000]}",
            "{$size: {$setUnion: {$range: [0, 150000]}}}",
            "{$size: {$reverseArray: {$range: [0, 150000]}}}",
            "{$max: [" + many + "]}",
            "{$max: [" + "{$range: [0, 100000]},".repeat(19) + "1]}",
            "{$zip: {inputs: [" + range + "," + range + "," + range + "]}}",
            "{$map: {input: {$range: [0, 20]}, in: " + range + "}}",
            "{$let: {vars: {m: " + megabyte + "}, in: {a: '$$m', b: '$$m', c: '$$m'}}}",
            "{$split: [" + megabyte + ", 'x']}",
            "{$replaceAll: {input: " + megabyte + ", find: 'x', replacement: 'xxxx'}}",
            "{a: %1$s, b: %1$s, c: %1$s}".formatted(megabyte))) {
      assertThat(failsWith(146, expression, () -> compute(expression))).contains("their limit");
      assertThat(shared.used()).as(expression).isZero();
    }
  }

  @Test
  void whatALoopNoLongerHoldsIsNotCounted() {
    String steps = "input: {$range: [0, 30]}";
    String range = "{$range: [0, '$n']}";
    assertThat(compute("{$size: {$reduce: {" + steps + ", initialValue: 0, in: " + range + "}}}"))
        .containsExactly("{\"v\": 50000}");
    assertThat(compute("{$size: {$filter: {" + steps + ", cond: " + range + "}}}"))
        .containsExactly("{\"v\": 30}");
    assertThat(compute("{$size: {$map: {" + steps + ", in: {$last: " + range + "}}}}"))
        .containsExactly("{\"v\": 30}");
    assertThat(shared.used()).isZero();
  }

  @Test
  void stagesThatBuildOneLargeRowShareTheMemoryWithOtherQueries() {
    Doc large = new DocWriter().put("s", "x".repeat(100_000)).build();
    List<Doc> rows = Collections.nCopies(15, large);
    for (String stages :
        List.of(
            "{$group: {_id: null, all: {$push: '$s'}}}",
            "{$bucketAuto: {groupBy: '$n', buckets: 1, output: {all: {$push: '$s'}}}}",
            "{$facet: {all: []}}",
            "{$limit: 1}, {$lookup: {from: 'c', pipeline: [], as: 'all'}}")) {
      CountingSpill spill = new CountingSpill();
      try (MemoryClaim other = new MemoryClaim(operation)) {
        other.resize(7 << 20);
        failsWith(146, stages, () -> run(stages, Collation.SIMPLE, rows, 200_000, spill));
      }
      assertThat(spill.open()).isZero();
      assertThat(run(stages, Collation.SIMPLE, rows, 200_000, spill)).hasSize(1);
    }
    assertThat(shared.used()).isZero();
  }
}
