// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FieldNameTest {
  private static final List<String> NAMES =
      List.of(
          "",
          "a",
          "ab",
          "b",
          "abcdefg",
          "abcdefgh",
          "abcdefgi",
          "abcdefghi",
          "abcdefghj",
          "ä",
          "aä",
          "abcdefghä",
          "日本語");

  @Test
  void findsTheSameFieldAsItsText() {
    for (String stored : NAMES) {
      // the short value leaves fewer than eight bytes after the start of a short name
      Doc last = new DocWriter().put(stored, true).build();
      Doc twice = new DocWriter().put(stored, 1).put(stored, "a longer value").build();
      for (String wanted : NAMES) {
        FieldName name = new FieldName(wanted);
        boolean same = wanted.equals(stored);
        assertThat(last.get(name)).hasToString((same ? Value.of(true) : Value.MISSING).toString());
        assertThat(twice.get(name)).hasToString((same ? Value.of(1) : Value.MISSING).toString());
      }
    }
  }

  @Test
  void aNameWithANulDoesNotMatchIntoTheValue() {
    Doc document = new DocWriter().put("a", 0L).build();
    assertThat(document.get(new FieldName("a\0")).isMissing()).isTrue();
  }

  @Test
  void aPatchHidesItsBase() {
    Doc base = new DocWriter().put("a", 1).put("b", 2).build();
    Doc patched = base.patched(new DocWriter().put("a", 3).build());
    assertThat(patched.get(new FieldName("a"))).hasToString("3");
    assertThat(patched.get(new FieldName("b"))).hasToString("2");
  }
}
