// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tapdb.document.CountingOperation;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.update.LoggedUpdate;
import io.tapdb.document.update.QueryLanguage;
import io.tapdb.document.update.Update;
import io.tapdb.document.update.UpdateContext;
import io.tapdb.document.update.UpdateOptions;
import io.tapdb.testkit.Seeds;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Requests that are small to send and large to serve can be stopped, or cost what they should. */
class BoundedWorkTest {
  private static final int N = 500;
  private static final String FIELDS = each(N, i -> "f" + i + ": " + i);
  private static final String NUMBERS = each(N, Integer::toString);

  private static String each(int count, IntFunction<String> text) {
    return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining(", "));
  }

  private static Doc doc(String fields) {
    return value("{" + fields + "}").doc();
  }

  private static Pipeline parse(String stages, CountingOperation operation) {
    return Pipeline.parse(
        value("[" + stages + "]"), new PipelineContext(operation.parsing(), Map.of()));
  }

  private static List<Doc> run(Pipeline pipeline, List<Doc> rows, CountingOperation operation) {
    return new PipelineFixture()
        .run(pipeline, rows, new StageContext(operation, 16 << 20, null, Seeds.random(1), null));
  }

  private static List<Doc> run(String stages, List<Doc> rows, CountingOperation operation) {
    return run(parse(stages, operation), rows, operation);
  }

  private static Update update(String text, CountingOperation operation) {
    return Update.parse(value(text), options(operation));
  }

  private static UpdateOptions options(CountingOperation operation) {
    return UpdateOptions.of(
        new QueryLanguage() {
          @Override
          public Predicate<Doc> filter(Doc condition) {
            return Filters.parse(condition, operation.parsing())::matches;
          }

          @Override
          public UnaryOperator<Doc> pipeline(Value stages) {
            throw new AssertionError("no pipeline");
          }

          @Override
          public Operation operation() {
            return operation;
          }
        });
  }

  @Test
  void aStageStopsWithinOneRow() {
    String square = "[[0, 0], [9, 0], [9, 9], [0, 9], [0, 0]]";
    List<Doc> row =
        List.of(
            doc(
                FIELDS
                    + ", a: ["
                    + NUMBERS
                    + "], s: 'x', d: ["
                    + each(N, i -> "{k: " + i + "}")
                    + "], p: {type: 'MultiPoint', coordinates: ["
                    + each(N, i -> "[1, 1]")
                    + "]}"));
    for (String stage :
        List.of(
            "{$match: {a: {$all: [" + NUMBERS + "]}}}",
            "{$match: {" + FIELDS + "}}",
            "{$match: {$or: [" + each(N, i -> "{'d.k': {$lt: -1}}") + "]}}",
            "{$match: {a: {$bitsAnySet: [" + each(N, i -> "40") + "]}}}",
            "{$match: {d: {$elemMatch: {$or: [" + each(N, i -> "{$alwaysFalse: 1}") + "]}}}}",
            "{$match: {$or: [" + each(N, i -> "{$expr: '$none'}") + "]}}",
            "{$match: {$jsonSchema: {required: [" + each(N, i -> "'f" + i + "'") + "]}}}",
            "{$match: {p: {$geoWithin: {$geometry: {type: 'Polygon', coordinates: ["
                + square
                + "]}}}}}",
            "{$match: {s: {$regex: '" + "(|)".repeat(40) + "(?!)'}}}",
            "{$match: {s: {$regex: '((^{60000}){60000}){60000}y'}}}",
            "{$match: {s: {$regex: 'x" + "(a*|b*)".repeat(40) + "(?!)'}}}",
            "{$addFields: {" + each(N, i -> "g" + i + ": '$f" + i + "'") + "}}",
            "{$project: {v: {$and: [" + each(N, i -> "{$max: '$a'}") + "]}}}",
            "{$project: {v: {$let: {vars: {a: '$a'}, in: {$and: ["
                + each(N, i -> "{$last: '$$a'}")
                + "]}}}}}",
            each(N, i -> "{$unset: 'g'}"))) {
      CountingOperation operation = new CountingOperation();
      Pipeline pipeline = parse(stage, operation);
      operation.stop();
      failsWith(11601, stage.substring(0, 40), () -> run(pipeline, row, operation));
    }
  }

  @Test
  void anUpdateStopsWithinOneDocument() {
    Doc old = doc("a: [" + each(N, i -> "{k: " + i + "}") + "], w: {" + FIELDS + "}");
    for (String text :
        List.of(
            "{$set: {" + each(N, i -> "'a.$[].f" + i + "': 1") + "}}",
            "{$rename: {" + each(N, i -> "'w.f" + i + "': 'g" + i + "'") + "}}",
            "{$pull: {a: {$or: [" + each(N, i -> "{k: {$lt: -1}}") + "]}}}",
            "{$push: {a: {$each: [], $sort: {" + each(N, i -> "f" + i + ": 1") + "}}}}",
            "{$set: {'a.100000': 1}}")) {
      CountingOperation operation = new CountingOperation();
      Update update = update(text, operation);
      operation.stop();
      failsWith(
          11601, text.substring(0, 20), () -> update.apply(old, UpdateContext.at(0, () -> 0)));
    }
  }

  @Test
  void parsingStops() {
    for (String stage :
        List.of(
            "{$match: {$or: [" + each(5 * N, i -> "{a: {$eq: 1}}") + "]}}",
            "{$match: {a: {$in: [" + each(5 * N, Integer::toString) + "]}}}",
            "{$project: {v: [" + each(5 * N, i -> "'$a'") + "]}}",
            "{$project: {v: {$size: {$range: [0, 100000]}}}}",
            each(50, i -> "{$unset: 'g'}")
                + ", {$match: {"
                + each(50, i -> "f" + i + ": 1")
                + "}}")) {
      CountingOperation operation = new CountingOperation();
      operation.stop();
      failsWith(11601, stage.substring(0, 40), () -> parse(stage, operation));
    }
  }

  @Test
  void joiningTwoPipelinesStops() {
    CountingOperation operation = new CountingOperation();
    Pipeline view = parse(each(50, i -> "{$unset: 'g'}"), operation);
    Pipeline rest = parse("{$match: {" + each(50, i -> "f" + i + ": 1") + "}}", operation);
    operation.stop();
    failsWith(11601, "joined", () -> view.followedBy(rest, operation.meter()));
  }

  @Test
  void aSmallRequestReachesNoCheck() {
    CountingOperation operation = new CountingOperation();
    Doc row = doc("a: [1, 2, 3], s: '" + "x".repeat(10_000) + "'");
    run("{$match: {a: 2, s: {$gt: ''}}}, {$project: {n: {$size: '$a'}}}", List.of(row), operation);
    update("{$inc: {n: 1}, $push: {a: 4}}", operation).apply(row, UpdateContext.at(0, () -> 0));
    assertThat(operation.checks()).isZero();
  }

  @Test
  void slidingWindowsTakeAboutLinearWork() {
    for (String function :
        List.of(
            "$top: {sortBy: {v: 1}, output: '$v'}",
            "$bottomN: {sortBy: {v: 1}, output: '$v', n: 3}",
            "$minN: {input: '$v', n: 3}",
            "$maxN: {input: '$v', n: 3}",
            "$firstN: {input: '$v', n: 3}",
            "$lastN: {input: '$v', n: 3}",
            "$addToSet: {$mod: ['$v', 3]}",
            "$median: {input: '$v', method: 'approximate'}")) {
      assertThat(checksOfWindow(function, 1000))
          .as(function)
          .isLessThan(20 * checksOfWindow(function, 100));
    }
  }

  private static long checksOfWindow(String function, int count) {
    CountingOperation operation = new CountingOperation();
    run(window(function, count / 4), series(count), operation);
    return operation.checks();
  }

  private static String window(String function, int before) {
    return "{$setWindowFields: {sortBy: {_id: 1}, output: {r: {"
        + function
        + ", window: {documents: ["
        + -before
        + ", 0]}}}}}";
  }

  private static List<Doc> series(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new DocWriter().put("_id", i).put("v", i * 7919 % 101).build())
        .toList();
  }

  @Test
  void aSlidingMedianIsThatOfItsWindow() {
    String median = "$median: {input: '$v', method: 'approximate'}";
    String compared =
        ", {$match: {$expr: {$ne: ['$r', {$median: {input: '$all', method: 'approximate'}}]}}}";
    String both = window("$push: '$v'", 20).replace("{r:", "{all:") + ", " + window(median, 20);
    assertThat(run(both + compared, series(200), new CountingOperation())).isEmpty();
  }

  @Test
  void unwindDoesNotCopyTheOtherFields() {
    String stages =
        "{$unwind: {path: '$a', includeArrayIndex: 'i'}}, {$match: {i: {$gte: 0}}}, {$project: {a: 1, n: {$size: '$b'}, e: {$arrayElemAt: ['$b', '$i']}}}";
    assertThat(allocatedBy(stages, 300)).isPositive();
    assertThat(allocatedBy(stages, 3000)).isLessThan(20 * allocatedBy(stages, 300));
  }

  private static long allocatedBy(String stages, int count) {
    String numbers = "[" + each(count, Integer::toString) + "]";
    List<Doc> row = List.of(doc("a: " + numbers + ", b: " + numbers));
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = thread.getCurrentThreadAllocatedBytes();
    assertThat(run(stages, row, new CountingOperation())).hasSize(count);
    return thread.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  void aWideRowIsUnwoundAtANameThatIsNotUtf8() {
    byte[] row = doc("'é?': ['long one', ''], w: '" + "w".repeat(3000) + "'").toByteArray();
    // behind the length, the type and the first letter
    row[7] = (byte) 0xFF;
    Doc last =
        run("{$unwind: '$é\\ufffd'}", List.of(new Doc(row)), new CountingOperation()).getLast();
    assertThat(last.length()).isEqualTo(last.detached().length());
    assertThat(last.toString()).doesNotContain("long one");
  }

  @Test
  void wideRowsAreUnwoundAsNarrowOnes() {
    String wide = "w".repeat(3000);
    String row =
        "_id: 1, a: [1, 'two', {b: 3}, [4], null], w: '%s', x: {y: [{}, 5, 'six']}, i: 'old'";
    for (String stages :
        List.of(
            "{$unwind: '$a'}",
            "{$unwind: {path: '$a', includeArrayIndex: 'i'}}",
            "{$unwind: {path: '$a', includeArrayIndex: 'a.n'}}",
            "{$unwind: {path: '$x.y', includeArrayIndex: 'n.m'}}",
            "{$unwind: '$a'}, {$unwind: '$x.y'}, {$sort: {a: 1}}",
            "{$unwind: '$a'}, {$project: {a: 1, w: 1, 'x.y': 1, i: '$$ROOT'}}",
            "{$unwind: '$a'}, {$group: {_id: '$a', all: {$push: '$$ROOT'}}}")) {
      assertThat(
              run(stages, List.of(doc(row.replace("%s", wide))), new CountingOperation())
                  .toString()
                  .replace(wide, "narrow"))
          .as(stages)
          .isEqualTo(
              run(stages, List.of(doc(row.replace("%s", "narrow"))), new CountingOperation())
                  .toString());
    }
  }

  @Test
  void manyValuesBelowTheFreeStepAreCounted() {
    List<Doc> row =
        List.of(
            doc(
                "s: '"
                    + "x".repeat(100_000)
                    + "', a: [1, 2], d: [{k: '"
                    + "x".repeat(100_000)
                    + "'}]"));
    for (String stages :
        List.of(
            "{$project: {v: {$let: {vars: {" + each(50, i -> "v" + i + ": '$d.k'") + "}, in: 1}}}}",
            "{$project: {v: {$let: {vars: {"
                + each(
                    50, i -> "v" + i + ": {$convert: {input: '$s', to: 'binData', format: 'utf8'}}")
                + "}, in: 1}}}}",
            "{$project: {v: {$type: {$regexFind: {input: '$s', regex: '"
                + "(?=(.*))".repeat(20)
                + "'}}}}}",
            each(50, i -> "{$set: {a: [1, 2]}}, {$unwind: '$a'}") + ", {$limit: 1}")) {
      CountingOperation operation = new CountingOperation(2 << 20);
      failsWith(146, stages.substring(0, 40), () -> run(stages, row, operation));
      assertThat(operation.memory().bytes()).as("all but the parsed form").isLessThan(100_000);
    }
    String large = "{$concat: ['$$s', '$$s']}";
    ParseContext parsing =
        new CountingOperation(2 << 20).parsing().with(Map.of("s", row.getFirst().get("s")));
    failsWith(146, "let", () -> parsing.withLet(doc(each(50, i -> "v" + i + ": " + large))));
  }

  @Test
  void aQueryKeepsABoundedAmountOfComputedConstants() {
    ParseContext parsing =
        new CountingOperation().parsing().with(Map.of("s", Value.of("x".repeat(500_000))));
    for (String text : List.of("{$concat: ['$$s', 'x']}", "['$$s']", "{a: '$$s'}")) {
      ParseContext query = parsing.apart();
      assertThat(
              IntStream.range(0, 20)
                  .filter(i -> ExpressionParser.parse(value(text), query).constant() != null)
                  .count())
          .as(text)
          .isEqualTo(16);
    }
  }

  @Test
  void paddedArraysAreCountedTogether() {
    CountingOperation operation = new CountingOperation(2 << 20);
    Update update = update("{$set: {" + each(20, i -> "'f" + i + ".10000': 1") + "}}", operation);
    failsWith(
        146,
        "padding",
        () -> update.apply(doc(each(20, i -> "f" + i + ": []")), UpdateContext.at(0, () -> 0)));
    assertThat(operation.memory().bytes()).isZero();
  }

  @Test
  void depthsHaveLimits() {
    CountingOperation operation = new CountingOperation();
    parse(
        "{$match: {'"
            + "a.".repeat(199)
            + "a': {$regex: '"
            + "(".repeat(250)
            + ")".repeat(250)
            + "'}}}",
        operation);
    failsWith(
        5729100, "path", () -> parse("{$match: {'" + "a.".repeat(200) + "a': 1}}", operation));
    failsWith(
        51091,
        "groups",
        () ->
            parse(
                "{$match: {a: {$regex: '" + "(".repeat(251) + ")".repeat(251) + "'}}}", operation));
    Update sort =
        update(
            "{$push: {a: {$each: [1, 2], $sort: {" + each(20_000, i -> "f: 1") + "}}}}", operation);
    assertThat(sort.apply(Doc.EMPTY, UpdateContext.at(0, () -> 0)).get("a").doc().size())
        .isEqualTo(2);
  }

  @Test
  void theChangesOfALoggedDiffAreChargedAndCounted() {
    DocWriter logged = new DocWriter().put("$v", 2).open("diff").open("d");
    IntStream.range(0, 20_000).forEach(i -> logged.put("f" + i, false));
    Doc diff = logged.close().close().build();
    Consumer<CountingOperation> applying =
        operation ->
            new LoggedUpdate(diff, options(operation))
                .apply(Doc.EMPTY, UpdateContext.at(0, () -> 0));

    CountingOperation roomy = new CountingOperation();
    applying.accept(roomy);

    assertThat(roomy.checks()).isGreaterThan(100);
    assertThat(roomy.memory().bytes()).isZero();
    failsWith(146, "a diff", () -> applying.accept(new CountingOperation(1 << 20)));
  }
}
