// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.TestEngine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes to a store that has no memory for more long keys. */
class LongKeyRefusalTest {
  private static final String LONG = "'" + "x".repeat(300) + "'";
  private static final String REFUSED = "the memory for keys of more than 100 bytes is full";

  private final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    engine.createIndex("{key: {m: 1}, name: 'm'}");
    engine.insert("{_id: 1, m: [" + LONG + "], other: " + LONG + "}");
    engine.base.maxKeyLength(100);
    engine.flushAll();
  }

  @Test
  void noWriteAndNoIndexBuildAddsOne() {
    assertThat(engine.insert("{m: " + LONG + "}").toString()).contains(REFUSED);
    assertThat(engine.insert("{_id: " + LONG + "}").toString()).contains(REFUSED);
    assertThatThrownBy(() -> engine.update("{}", "{$push: {m: [" + LONG + "]}}", false, false))
        .hasMessageContaining(REFUSED);
    assertThatThrownBy(() -> engine.createIndex("{key: {other: 1}, name: 'other'}"))
        .hasMessageContaining(REFUSED);
  }

  @Test
  void documentsThatHaveOneCanBeChangedAndDeleted() {
    engine.update("{}", "{$push: {m: 'short'}}", false, false);
    engine.insert("{_id: 2, m: 'short', other: " + LONG + "}");

    assertThat(engine.delete("{m: 'short'}", true)).isEqualTo(2);
  }

  @Test
  void aSecondaryTakesThem() {
    TestEngine secondary = new TestEngine();
    secondary.base.maxKeyLength(100);
    secondary.restart();
    secondary.follow();

    secondary.applyAll(engine.log);

    assertThat(secondary.find("{m: " + LONG + "}")).hasSize(1);
  }
}
