// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.filter.Filters;
import io.tapdb.testkit.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GraphLookupTest {
  private static final String EDGES =
      "from: 'g', startWith: '$s', connectFromField: 'to', connectToField: 'k'";

  private final PipelineFixture fixture =
      new PipelineFixture()
          .with(
              "g",
              """
      [{_id: 1, k: 'a', to: 'b'}, {_id: 2, k: ['b', 'x'], to: ['a', 'c']}, {_id: 3, k: 'c'},
       {_id: 4, k: null}, {_id: 5}, {_id: 6, k: /a/}, {k: 'no id'}]
      """);

  private static String stage(String options) {
    return "{$graphLookup: {" + EDGES + ", " + options + "}}";
  }

  @Test
  void everyReachableDocumentIsFoundOnce() {
    for (String[] row :
        table(
            """
            as: 'r' | {s: 'a'} | [1, 2, 3]
            as: 'r' | {s: ['c', 'x', 'c']} | [2, 3, 1]
            as: 'r' | {s: null} | [4]
            as: 'r' | {} | []
            as: 'r' | {s: /a/} | [6]
            as: 'r', maxDepth: 0 | {s: 'a'} | [1]
            as: 'r', restrictSearchWithMatch: {_id: {$ne: 2}} | {s: 'a'} | [1]
            """)) {
      fixture.gives(
          stage(row[0]) + ", {$project: {r: '$r._id'}} | " + row[1] + " | {r: " + row[2] + "}");
    }
  }

  @Test
  void onlyFiltersOfOtherFieldsRunBeforeIt() {
    Pipeline pipeline =
        PipelineFixture.parse(
            "["
                + stage("as: 'r.x'")
                + ", {$match: {a: 1, 'r.y': null, 'r.x.y': 1}}, {$count: 'n'}]");
    assertThat(Filters.dependencies(pipeline.findPart().filter())).hasToString("[a]");
    assertThat(pipeline.findPart().needed().covers("s")).isTrue();
  }

  @Test
  void malformedStagesAndLargeResultsAreRefused() {
    for (String[] row :
        table(
            """
            as: 'r', maxDepth: 'x' | 40100
            as: 'r', maxDepth: -1 | 40101
            as: 'r', maxDepth: 0.5 | 40102
            as: 1 | 40103
            as: 'r', x: 1 | 40104
            maxDepth: 1 | 40105
            as: 'r', restrictSearchWithMatch: 1 | 40185
            as: '$r' | 16410
            as: 'r' | 40271
            """)) {
      failsWith(
          Integer.parseInt(row[1]),
          row[0],
          () -> fixture.run("[" + stage(row[0]) + "]", "[{s: 'no id'}]"));
    }
    failsWith(9, "no collection", () -> PipelineFixture.parse("[{$graphLookup: {}}]"));
    Pipeline pipeline = PipelineFixture.parse("[" + stage("as: 'r'") + "]");
    failsWith(
        40099,
        "memory",
        () -> fixture.run(pipeline, List.of(doc("{s: 'a'}")), fixture.context(100, null)));
    assertThat(fixture.open()).isZero();
  }

  private record Node(int id, int key, List<Integer> to) {
    String text() {
      return "{_id: %s, k: %s, to: %s}".formatted(id, key, to);
    }
  }

  @Test
  void depthsAreThoseOfTheShortestOfAllWalks() {
    Seeds.forEach(
        400,
        random -> {
          List<Node> nodes =
              IntStream.range(0, 12)
                  .mapToObj(
                      id ->
                          new Node(
                              id,
                              random.nextInt(8),
                              random.ints(random.nextInt(3), 0, 8).boxed().toList()))
                  .toList();
          int maxDepth = random.nextInt(6);
          Map<Integer, Long> expected = new HashMap<>();
          walk(nodes.subList(2, 12), 0, 0, maxDepth, expected);
          String search =
              stage(
                  "as: 'r', depthField: 'd', restrictSearchWithMatch: {_id: {$gte: 2}}, maxDepth: "
                      + maxDepth);
          List<Doc> found =
              fixture
                  .with("g", nodes.stream().map(Node::text).toList().toString())
                  .run("[" + search + ", {$unwind: '$r'}, {$replaceWith: '$r'}]", "[{s: 0}]");
          assertThat(
                  found.stream()
                      .collect(
                          Collectors.toMap(
                              row -> row.get("_id").int32(), row -> row.get("d").int64())))
              .isEqualTo(expected);
        });
  }

  private static void walk(
      List<Node> nodes, int key, long depth, int maxDepth, Map<Integer, Long> depths) {
    for (Node node : nodes) {
      if (node.key() == key && depth <= maxDepth) {
        depths.merge(node.id(), depth, Math::min);
        node.to().forEach(next -> walk(nodes, next, depth + 1, maxDepth, depths));
      }
    }
  }
}
