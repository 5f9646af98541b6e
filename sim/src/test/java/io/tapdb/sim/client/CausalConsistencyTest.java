// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Goal: the checker accepts what a causal session may be shown, and finds what it may not. */
class CausalConsistencyTest {
  private static final List<Long> END = List.of(2L, 2L, 0L);

  private final CausalConsistency book = new CausalConsistency(3);

  /** Two of three clients write twice each. */
  @BeforeEach
  void write() {
    for (int client = 0; client < 2; client++) {
      book.written(client, book.next(client));
      book.written(client, book.next(client));
    }
  }

  @Test
  void othersMayBeShownWhatIsOld() {
    book.shown(2, 0, 1, 0);
    book.shown(2, 0, 2, 0);
    book.shown(2, 1, 0, 0);
    assertThat(book.check(END)).isEmpty();
  }

  @Test
  void aSessionThatMissesItsOwnWriteIsFound() {
    book.shown(0, 0, 1, 0);
    assertThat(book.check(END)).singleElement().asString().contains("was shown 1 in diary 0");
  }

  @Test
  void readsThatGoBackAreFound() {
    book.shown(2, 0, 2, 0);
    book.shown(2, 0, 1, 0);
    assertThat(book.check(END)).singleElement().asString().contains("it knew of 2");
  }

  @Test
  void whoHasReadOfANumberMustSeeIt() {
    book.shown(2, 0, 1, 2);
    book.shown(2, 1, 1, 0);
    assertThat(book.check(END)).singleElement().asString().contains("was shown 1 in diary 1");
  }

  @Test
  void aNumberThatWasNeverSentIsFound() {
    book.shown(2, 0, 3, 0);
    assertThat(book.check(List.of(3L, 2L, 0L))).hasSize(1);
  }

  @Test
  void aNumberThatIsGoneInTheEndIsFound() {
    assertThat(book.check(END)).isEmpty();
    assertThat(book.check(List.of(1L, 2L, 0L))).hasSize(1);
  }
}
