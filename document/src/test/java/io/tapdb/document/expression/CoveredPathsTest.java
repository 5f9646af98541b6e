// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.FieldPath;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CoveredPathsTest {
  private final SplittableRandom random = new SplittableRandom(1);

  /** With letters on both sides of the dot. */
  private String path() {
    StringBuilder path = new StringBuilder();
    for (int left = random.nextInt(7); left > 0; left--) {
      path.append("-..ab".charAt(random.nextInt(5)));
    }
    return path.toString();
  }

  @Test
  void aPathIsCoveredByItselfAndItsParents() {
    for (int round = 0; round < 500; round++) {
      Dependencies needed = new Dependencies();
      List<String> added = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        String path = path();
        assertThat(needed.covers(path))
            .as("%s by %s", path, added)
            .isEqualTo(added.stream().anyMatch(each -> (path + '.').startsWith(each + '.')));
        needed.add(path);
        added.add(path);
      }
    }
  }

  @Test
  void aPathOfMillionsOfPartsTakesLittleMoreThanItsText() {
    String path = "a.".repeat(3_000_000) + "a";
    Dependencies needed = new Dependencies();
    needed.add("a.b");
    assertThat(needed.covers(path)).isFalse();
    assertThat(FieldPath.of(path).parts()).hasSize(1024);
    assertThat(FieldPath.of(path).hasEmptyPart()).isFalse();
    assertThat(FieldPath.of(path + "..a").hasEmptyPart()).isTrue();
    assertThat(String.join(".", FieldPath.of(path).parts()).equals(path)).isTrue();
  }
}
