// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class WalkedFieldsTest {
  private static final List<String> STEMS = List.of("", "a", "é", "field", "other_field", "日本語");

  private static String name(RandomGenerator random) {
    return STEMS.get(random.nextInt(STEMS.size()))
        + (random.nextBoolean() ? "" : random.nextInt(40));
  }

  /** Names repeat, and the first of them counts. */
  private static Doc document(RandomGenerator random) {
    DocWriter writer = new DocWriter();
    for (int i = random.nextInt(300); i > 0; i--) {
      writer.put(name(random), i);
    }
    return writer.build();
  }

  @Test
  void findsWhatAScanFindsInWhateverOrderItIsAsked() {
    Seeds.forEach(
        50,
        random -> {
          WalkedFields walked = new WalkedFields();
          Doc outer = new DocWriter().put("x", document(random)).put("y", document(random)).build();
          List<Doc> documents = List.of(outer, outer.get("x").doc(), outer.get("y").doc());
          for (int round = 0; round < 30; round++) {
            Doc document = documents.get(random.nextInt(documents.size()));
            for (int asked = random.nextInt(6); asked > 0; asked--) {
              String name = name(random);
              assertThat(walked.find(document, 4, new FieldName(name)).toString())
                  .isEqualTo(document.get(name).toString());
            }
          }
        });
  }

  @Test
  void passesEachFieldOnce() {
    DocWriter writer = new DocWriter();
    for (int i = 1; i <= 200; i++) {
      writer.put("field" + i, i);
    }
    Doc document = writer.build();
    WalkedFields walked = new WalkedFields();

    FieldCursor first = document.fields();
    first.next();
    int skipped = first.elementEnd() - document.offset();

    for (int wanted : new int[] {120, 50, 190, 120, 189}) {
      assertThat(walked.find(document, skipped, new FieldName("field" + wanted)).int32())
          .isEqualTo(wanted);
    }

    assertThat(walked.noted()).isEqualTo(189);
  }
}
