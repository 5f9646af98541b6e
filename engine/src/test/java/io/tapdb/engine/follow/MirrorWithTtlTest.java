// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.TestEngine;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.request.DeleteResult;
import io.tapdb.engine.write.WriteListener;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mirror with a TTL index, which deletes documents in any order. */
class MirrorWithTtlTest {
  private static final String OLD = "at: {$date: '2001-01-01T00:00:00Z'}";

  @ParameterizedTest
  @ValueSource(strings = {"", ", expireAfterSeconds: 5000"})
  void comparingBringsBackWhatWasSkippedButNotWhatHasExpired(String limit) {
    TestLink link = TestLink.of("{}", "{mirror: 'origin.c', validator: {bad: null}" + limit + "}");
    link.target.createIndex("{key: {at: 1}, expireAfterSeconds: 50}");
    link.catchUp();
    link.origin.insert("{_id: 1, bad: 1}", "{_id: 2}", "{_id: 3, " + OLD + "}");
    link.origin.insert("{_id: 4, " + OLD + "}");
    link.skip();
    link.catchUp();
    link.target.await(
        (WriteListener<DeleteResult> l) ->
            link.target.engine().writes().expire(TestEngine.query("{" + OLD + "}"), l));
    link.origin.update("{_id: 4}", "{whole: 1, " + OLD + "}", false, false);
    link.origin.update("{_id: 1}", "{$unset: {bad: 1}}", false, false);
    link.catchUp();
    assertThat(TestLink.records(link.target).keySet()).containsExactly(2L);

    link.edit(LinkRow::comparingAgain);
    link.catchUp();
    assertThat(TestLink.records(link.target).keySet()).containsExactly(1L, 2L);
  }
}
