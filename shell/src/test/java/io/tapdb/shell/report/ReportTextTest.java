// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

/** The tables of a report about links that are in trouble. */
class ReportTextTest {
  @Test
  void copiesFailuresSkipsAndSilentMembersAreShown() {
    BsonDocument report =
        BsonDocument.parse(
            """
            {collections: [{ns: 'shop.订单', storage: 'File', documents: 1210000, bytes: 287000000,
                            members: ['a:1', 'b:1'], writer: 'b:1'},
                           {ns: 'local.a\\u001b', deleted: null, members: ['d:1'], spares: ['d:1']}],
             links: [{target: 'x.A', kind: 'Mirror', origin: 'x.O', state: 'ENABLED', copied: 40,
                      lag: 1200, lagSeconds: 143, activeMillis: 20, warning: 'has no author'},
                     {target: 'x.B', kind: 'Source', origin: 'x.O', state: 'STOPPED', lag: null,
                      error: 'two\\nlines',
                      skipped: [{task: 938, ns: 'x.B', _id: {k: 1}, reason: 'taken', time: {$date: 0}}]}],
             unreachable: [{host: 'c:1', error: 'it is down'}],
             absent: [{ns: 'local.R', host: 'e:1', removed: true}]}
            """);
    String text = ReportText.of(report);
    assertThat(text.lines().filter(line -> line.contains("File")))
        .containsExactly(
            "| shop.订单     | File    |             | 0       | 1,210,000 | 274 MiB | 0    | 0       | a:1, b:1*   |");
    assertThat(text.replaceAll(" +", " ").lines())
        .contains(
            "| local.a\\u001b | | | 0 | 0 | 0 B | 0 | ? | d:1 (spare) |",
            "| x.A | Mirror | x.O | 0.02s | 1,200 (2m23s) | 40% | |",
            "| x.B | Source | x.O | never | ? | | STOPPED [1] |",
            "[1] two\\nlines",
            "| 938 | x.B | { k: 1 } | 1970-01-01T00:00:00Z | [1] |",
            "[1] taken",
            "The link from x.O to x.A has no author",
            "No report from c:1: it is down",
            "local.R is missing: it was only on e:1, which has been removed from the set");
  }
}
