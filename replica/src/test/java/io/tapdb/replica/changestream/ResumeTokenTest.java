// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResumeTokenTest {
  private static final long TIME = 1_700_000_000L << 32 | 7;

  /** Places in the order in which a stream reaches them. */
  private static final List<ResumeToken> PLACES =
      List.of(
          ResumeToken.before(TIME),
          new ResumeToken(TIME, 0, ResumeToken.Kind.CHANGE),
          new ResumeToken(TIME, 1, ResumeToken.Kind.FRAGMENT, 1),
          new ResumeToken(TIME, 1, ResumeToken.Kind.FRAGMENT, 2),
          new ResumeToken(TIME, 1, ResumeToken.Kind.CHANGE),
          new ResumeToken(TIME, 1, ResumeToken.Kind.INVALIDATE),
          ResumeToken.behind(TIME),
          ResumeToken.behind(TIME + 1));

  private static String text(ResumeToken token) {
    return token.toDoc().get("_data").string();
  }

  @Test
  void textsSortLikePlaces() {
    List<String> texts = new ArrayList<>(PLACES.stream().map(ResumeTokenTest::text).toList());
    Collections.shuffle(texts, new java.util.Random(1));
    Collections.sort(texts);
    assertThat(texts).isEqualTo(PLACES.stream().map(ResumeTokenTest::text).toList());
    for (int i = 0; i < PLACES.size(); i++) {
      assertThat(ResumeToken.parse("resumeAfter", Value.of(PLACES.get(i).toDoc())))
          .isEqualTo(PLACES.get(i));
      assertThat(PLACES.get(i).isBefore(PLACES.get(i))).isFalse();
      assertThat(i > 0 && PLACES.get(i).isBefore(PLACES.get(i - 1))).isFalse();
    }
  }

  @Test
  void aTokenOfAnotherServerIsRefused() {
    for (String data : List.of("''", "'82'", "1", "'" + "F".repeat(26) + "'")) {
      assertThatThrownBy(
              () -> ResumeToken.parse("resumeAfter", Value.of(Json.parse("{_data: " + data + "}"))))
          .hasMessageStartingWith("the resume token of resumeAfter ");
    }
  }

  @Test
  void aLargeEventIsSplitBetweenItsFields() {
    String text = "x".repeat(700);
    Doc event =
        Json.parse("{_id: 1, a: '" + text + "', b: 2, c: '" + text + "', d: '" + text + "'}");
    ResumeToken place = new ResumeToken(TIME, 0, ResumeToken.Kind.CHANGE);
    List<Doc> fragments = LargeEvent.split(event, place, TokenForm.PLAIN, 1100);
    assertThat(fragments).hasSize(3).allMatch(fragment -> fragment.length() <= 1100);
    assertThat(fragments.getFirst().has("b")).isTrue();
    assertThat(fragments.get(1).get("splitEvent")).hasToString("{\"fragment\": 2, \"of\": 3}");
    assertThat(fragments.getLast().get("_id")).hasToString(place.toDoc().toString());
    assertThatThrownBy(() -> LargeEvent.split(event, place, TokenForm.PLAIN, 400))
        .hasMessageContaining("$changeStreamSplitLargeEvent");
  }

  @Test
  void bothFormsAreReadAlsoWhenTheTimeBeginsLikeTheTypeByte() {
    List<ResumeToken> places = new ArrayList<>(PLACES);
    places.add(ResumeToken.behind(0x8282L << 48));
    for (ResumeToken place : places) {
      for (TokenForm form : TokenForm.values()) {
        assertThat(ResumeToken.parse("resumeAfter", Value.of(form.write(place)))).isEqualTo(place);
      }
    }
    assertThat(TokenForm.TYPED.write(PLACES.get(1)).get("_data").string())
        .startsWith("826553F10000000007");
  }
}
