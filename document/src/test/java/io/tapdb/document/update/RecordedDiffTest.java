// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import static io.tapdb.document.update.Updates.assertBytes;
import static io.tapdb.document.update.Updates.doc;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the oplog records of updates, so that readers of it learn what a client did. */
class RecordedDiffTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{_id: 1}                  | {$set: {x: 1}}                    | {i: {x: 1}}",
        "{_id: 1, a: 1}            | {$inc: {a: 1}}                    | {u: {a: 2}}",
        "{_id: 1, a: 1}            | {$unset: {a: 1}}                  | {d: {a: false}}",
        "{_id: 1, a: 1}            | {$rename: {a: 'b'}}               | {d: {a: false}, i: {b:"
            + " 1}}",
        "{_id: 1, a: {b: 1}}       | {$set: {'a.b': 2}}                | {sa: {u: {b: 2}}}",
        "{_id: 1, a: {b: 1, c: 2}} | {$set: {a: {b: 3, c: 2}}}         | {u: {a: {b: 3, c: 2}}}",
        "{_id: 1, a: {'1': 1}}     | {$set: {'a.1': 2}}                | {sa: {u: {'1': 2}}}",
        "{_id: 1, a: [1]}          | {$push: {a: 2}}                   | {sa: {a: true, u1: 2}}",
        "{_id: 1, a: [1]}          | {$push: {a: {$each: [2], $position: 0}}} | {u: {a: [2, 1]}}",
        "{_id: 1, a: []}           | {$push: {a: 2}}                   | {u: {a: [2]}}",
        "{_id: 1, a: [1]}          | {$addToSet: {a: 2}}               | {sa: {a: true, u1: 2}}",
        "{_id: 1, a: [1]} | {$push: {a: {$each: [2], $slice: -5}}}     | {sa: {a: true, u1: 2}}",
        "{_id: 1, a: [1]} | {$push: {a: {$each: [2], $slice: -1}}}     | {u: {a: [2]}}",
        "{_id: 1, a: [1, 2]}       | {$pop: {a: 1}}                    | {u: {a: [1]}}",
        "{_id: 1, a: [{b: 1}]}     | {$set: {'a.0.b': 2}}              | {sa: {a: true, s0: {u: {b:"
            + " 2}}}}",
        "{_id: 1, a: [{b: 1}, 3]}  | {$set: {'a.$.b': 2}}              | {sa: {a: true, s0: {u: {b:"
            + " 2}}}}",
        "{_id: 1, a: [1, 2]}       | {$inc: {'a.$[]': 1}}              | {sa: {a: true, u0: 2, u1:"
            + " 3}}",
      })
  void anOperatorIsRecordedAsFarAsItsPathGoes(String before, String update, String diff) {
    Doc old = doc(before);
    Update parsed = Updates.parse(update);
    Doc now = parsed.apply(old, Updates.CONTEXT.matching(0));
    assertBytes(parsed.diff(old, now), doc(diff));
    Updates.checkDiff(parsed, old, now);
  }

  @Test
  void aReplacementIsRecordedAsAWhole() {
    Doc old = doc("{_id: 1, text: '" + "word ".repeat(40) + "', n: 1}");
    Doc now = doc("{_id: 1, text: '" + "word ".repeat(40) + "', n: 2}");
    assertThat(Updates.parse("{n: 2}").diff(old, now)).isNull();
  }

  @Test
  void aTransformationIsRecordedInTheSmallerForm() {
    Update identity = Update.byTransform(old -> old);
    String text = ", text: '" + "word ".repeat(40) + "'}";
    assertBytes(
        identity.diff(doc("{_id: 1, n: 1" + text), doc("{_id: 1, n: 2" + text)),
        doc("{u: {n: 2}}"));
    assertThat(identity.diff(doc("{_id: 1, n: 1}"), doc("{_id: 1, n: 2}"))).isNull();
  }
}
