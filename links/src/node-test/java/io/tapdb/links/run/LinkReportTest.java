// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The figures and the graph of {@code replicationReport}. */
class LinkReportTest {
  private final TestNode node = TestNode.start();
  private final LinkedNode db = new LinkedNode(node);

  @AfterEach
  void close() {
    db.close();
  }

  private List<String> graph() {
    String dot = db.admin("{replicationReport: 1, dot: true}").get("dot").string();
    return dot.lines().map(line -> line.strip().replace('"', '\'')).toList();
  }

  private static List<String> names(Doc report, String list) {
    return report.get(list).doc().documents().stream().map(row -> row.get("ns").string()).toList();
  }

  @Test
  void pagesHaveEachCollectionAndReaderOnce() {
    db.ok("{create: 'A'}", "{create: 'B', mirror: 'A'}", "{create: 'C', mirror: 'BB'}");
    db.ok("{create: 'D'}", "{create: 'E', mirror: 'D'}");
    node.ok("local", "{create: 'L'}");
    Doc whole = db.admin("{replicationReport: 1}");
    assertThat(whole.has("next")).isFalse();
    assertThat(names(whole, "collections")).hasSize(6);

    for (int limit = 1; limit <= 7; limit++) {
      List<String> collections = new ArrayList<>();
      List<String> readers = new ArrayList<>();
      Value next = Value.of("");
      while (!next.isMissing()) {
        Doc page = db.admin("{replicationReport: 1, limit: " + limit + ", after: " + next + "}");
        assertThat(names(page, "collections")).hasSizeLessThanOrEqualTo(limit);
        collections.addAll(names(page, "collections"));
        readers.addAll(names(page, "readers"));
        next = page.get("next");
      }
      assertThat(collections).isEqualTo(names(whole, "collections"));
      assertThat(readers).containsExactly("test.A", "test.BB", "test.D");
    }
  }

  @Test
  void linkedOnlyLeavesOutWhatNoLinkOrReaderNames() {
    db.ok("{create: 'A'}", "{create: 'B', mirror: 'A'}", "{create: 'OTHER'}");
    node.ok("local", "{create: 'L'}");

    assertThat(names(db.admin("{replicationReport: 1, linkedOnly: true}"), "collections"))
        .containsExactly("test.A", "test.B");
    assertThat(db.code("{replicationReport: 1, limit: 0}")).isEqualTo(2);
    assertThat(db.code("{replicationReport: 'test.A', after: 'a'}")).isEqualTo(72);
  }

  @Test
  void whatAFilterLeavesOutIsNotDeleted() {
    node.fill("ALL", 1, 200, "m: 'n#'");
    db.ok("{create: 'SOME', mirror: {from: 'ALL', filter: {m: /3$/}}}");
    assertThat(db.report("SOME", "collections.0.documents")).isEqualTo("20");
    assertThat(db.report("SOME", "collections.0.deleted")).isEqualTo("0");

    db.ok("{delete: 'ALL', deletes: [{q: {_id: 53}, limit: 1}]}");
    assertThat(db.report("ALL", "collections.0.deleted")).isEqualTo("1");
    assertThat(db.report("SOME", "collections.0.deleted")).isEqualTo("null");
  }

  @Test
  void whatTheQueryOfACloneLeavesOutIsNotDeleted() {
    node.fill("ALL", 1, 200, "m: 'n#'");
    Pending clone =
        node.begin("admin", "{cloneCollection: 'test.SOME', from: 'test.ALL', query: {m: /3$/}}");
    node.threads().advance(5000);
    assertThat(clone.reply().get("ok").float64()).as("%s", clone.reply()).isEqualTo(1);

    assertThat(db.report("SOME", "collections.0.documents")).isEqualTo("20");
    assertThat(db.report("SOME", "collections.0.deleted")).isEqualTo("null");
  }

  @Test
  void updatesAndDeletesCountInTheLagOfADisabledLink() {
    node.fill("ALL", 1, 10, "");
    db.ok("{create: 'COPY', mirror: 'ALL'}");
    db.control("{stopReplication: 'test.COPY'}");
    db.ok(
        "{delete: 'ALL', deletes: [{q: {_id: 1}, limit: 1}]}",
        "{update: 'ALL', updates: [{q: {_id: 2}, u: {$set: {a: 1}}}]}");
    db.pass(9000);
    assertThat(db.link("COPY", "lag")).isEqualTo("2");
  }

  @Test
  void theGraphShowsCollectionsFiltersAndALegend() {
    db.ok("{create: 'HOT', storage: 'memory'}");
    node.fill("HOT", 1, 12, "m: 'n#'");
    db.ok("{create: 'SOME', mirror: {from: 'HOT', filter: {$or: [{m: /3$/i}, {m: 'x'}]}}}");
    assertThat(graph())
        .contains(
            "'test.HOT' [style=rounded, label='test.HOT\\nMemory, 12 documents'];",
            "'test.SOME' [label='test.SOME\\nFile, 1 document'];",
            "'test.HOT' -> 'test.SOME' [color='#0969da', label=' Mirror {$or: [{m: /3$/i}, {m: \\'x\\'}]}'];")
        .anyMatch(line -> line.startsWith("legend ") && line.contains("STOPPED"));
  }

  @Test
  void theGraphShowsWhatDoesNotRun() {
    node.fill("OLD", 1, 3, "");
    node.fill("MORE", 1, 3, "");
    node.fill("BOTH", 1, 1, "mine: true");
    db.ok("{create: 'TYPO', mirror: 'NONE'}", "{collMod: 'BOTH', sources: ['MORE']}");
    db.ok("{create: 'COPY', mirror: 'OLD'}");
    db.control("{renameCollection: 'test.OLD', to: 'test.NEW'}");
    db.control("{stopReplication: 'test.COPY'}");
    db.pass(90_000);
    assertThat(graph())
        .contains(
            "'test.NONE' [style=dashed, label='test.NONE\\ndoes not exist'];",
            "'test.NONE' -> 'test.TYPO' [color='#9a6700', style=dashed, label=' Mirror\\n waits'];",
            "'test.NEW' -> 'test.COPY' [color='#59636e', style=dashed, label=' Mirror\\n DISABLED'];")
        .anyMatch(
            line -> line.matches(".* -> 'test.BOTH' .color='#cf222e'.*dashed.*STOPPED.n lag 3.*"));
  }

  @Test
  void namesInTheGraphHaveNoControlCharactersOrEntities() {
    db.ok("{create: 'a\\u001b[2J\\r\\u009b&#7;', mirror: 'b\\u0007\\n'}");
    assertThat(graph())
        .noneMatch(line -> line.chars().anyMatch(Character::isISOControl))
        .anyMatch(
            line ->
                line.startsWith(
                    "'test.b\\\\u0007\\\\u000a' -> 'test.a\\\\u001b[2J\\\\u000d\\\\u009b&amp;#7;'"));
  }
}
