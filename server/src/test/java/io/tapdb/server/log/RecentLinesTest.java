// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecentLinesTest {
  @Test
  void fewerLinesAreKeptWhileTheyAreLong() {
    RecentLines recent = new RecentLines(3);
    String half = "x".repeat(RecentLines.MAX_CHARACTERS / 2);
    recent.add("a");
    recent.add(half);
    recent.add(half);
    assertThat(recent.kept().newest().size()).isEqualTo(2);

    "bcde".chars().mapToObj(Character::toString).forEach(recent::add);
    assertThat(recent.kept().newest()).containsExactly("c", "d", "e");
  }
}
