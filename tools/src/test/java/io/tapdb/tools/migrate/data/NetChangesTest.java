// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.feed.Change;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: a batch of changes becomes the fewest writes that leave the same documents. */
class NetChangesTest {
  private static Change change(Change.Kind kind, int id, String body) {
    return new Change(
        1, kind, new Namespace("d", "c"), Value.MISSING, Value.of(id), Json.parse(body));
  }

  private static String shown(NetChanges.Writes writes) {
    return (writes.deletes() + " " + writes.replacements() + " " + writes.inserts())
        .replace("\"", "");
  }

  @Test
  void eachDocumentIsWrittenOnce() {
    NetChanges net =
        new NetChanges(
            List.of(
                change(Change.Kind.DELETE, 3, "{}"),
                change(Change.Kind.INSERT, 1, "{_id: 1}"),
                change(Change.Kind.UPDATE, 1, "{$v: 2, diff: {i: {a: 1}}}"),
                change(Change.Kind.UPDATE, 2, "{$v: 2, diff: {i: {b: 1}}}"),
                change(Change.Kind.INSERT, 3, "{_id: 3}")),
            false);
    assertThat(net.updated()).hasToString("[2]");
    net.foundAtTarget(doc("_id", 2));

    assertThat(shown(net.writes(false, false)))
        .isEqualTo("[3] [{_id: 2, b: 1}] [{_id: 1, a: 1}, {_id: 3}]");
    assertThat(shown(net.writes(true, false)))
        .isEqualTo("[1, 2, 3] [] [{_id: 1, a: 1}, {_id: 2, b: 1}, {_id: 3}]");
    assertThat(shown(net.writes(true, true)))
        .isEqualTo("[1, 3] [{_id: 2, b: 1}] [{_id: 1, a: 1}, {_id: 3}]");
  }

  @Test
  void aDocumentThatTheTargetLacksIsLeftToTheCopyOrReadAgain() {
    NetChanges net =
        new NetChanges(List.of(change(Change.Kind.UPDATE, 1, "{$v: 2, diff: {}}")), true);
    assertThat(net.unknown(false)).isEmpty();
    assertThat(shown(net.writes(true, false))).isEqualTo("[] [] []");
    assertThat(net.unknown(true)).hasToString("[1]");
  }

  @Test
  void whatAReplacementWouldAlterIsInserted() {
    for (String body : List.of("{_id: 1, $a: 1}", "{_id: 1, t: {$timestamp: {t: 0, i: 0}}}")) {
      NetChanges.Writes writes =
          new NetChanges(List.of(change(Change.Kind.REPLACE, 1, body)), false).writes(false, false);
      assertThat(writes.deletes()).hasSameSizeAs(writes.inserts()).hasSize(1);
    }
  }

  @Test
  void aDocumentWhoseUpdateIsNotUnderstoodIsReadAgain() {
    NetChanges net =
        new NetChanges(List.of(change(Change.Kind.UPDATE, 1, "{$v: 2, diff: {x: {}}}")), false);
    net.foundAtTarget(Json.parse("{_id: 1}"));
    assertThat(net.unknown(false)).hasSize(1);
  }
}
