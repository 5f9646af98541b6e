// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.RandomQuery;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Goal: picked fields give the answers of the whole document, whatever was read before it. */
class FieldPickerTest {
  private static final List<String> NAMES =
      List.of(
          "",
          "é",
          "b",
          "sixsix",
          "sixsix7",
          "fourteen_bytes",
          "fourteen_bytes_1",
          "fourteen_bytes_2");

  /** Leaves noise instead of one of its copies, as an evicted page does. */
  private static final class Stored implements ByteRanges {
    private final byte[] bytes;
    private int copiesLeft;
    private int copiedBytes;

    Stored(Doc document, int copies) {
      this.bytes = document.toByteArray();
      this.copiesLeft = copies;
    }

    @Override
    public int length() {
      return bytes.length;
    }

    @Override
    public boolean copy(int from, int to, byte[] into) {
      copiedBytes += to - from;
      if (--copiesLeft < 0) {
        Arrays.fill(into, from, to, (byte) to);
        return false;
      }
      return ByteRanges.of(bytes).copy(from, to, into);
    }
  }

  @Test
  void filtersDecideAsOnWholeDocuments() {
    Seeds.forEach(
        200,
        random -> {
          Filter filter =
              Filters.parse(
                  new RandomQuery(random).filter(2),
                  new ParseContext(Operation.UNSTOPPABLE, 0, random));
          FieldPicker picker = FieldPicker.ofFirst(Filters.dependencies(filter).fields());
          for (Doc document : documents(random)) {
            assertThat(filter.matches(pick(picker, document, random)))
                .isEqualTo(filter.matches(document));
          }
        });
  }

  @Test
  void pickedFieldsKeepTheirOrderAndRepeatsAndOutliveLaterPicks() {
    Seeds.forEach(
        200,
        random -> {
          Set<String> names = Set.of("a", NAMES.get(random.nextInt(NAMES.size())));
          FieldPicker picker = FieldPicker.ofAll(names);
          List<Doc> documents = documents(random);
          List<Doc> picked = documents.stream().map(each -> pick(picker, each, random)).toList();
          for (int i = 0; i < picked.size(); i++) {
            DocWriter expected = new DocWriter();
            for (FieldCursor field = documents.get(i).fields(); field.next(); ) {
              if (names.contains(field.name())) {
                expected.copy(field);
              }
            }
            assertThat(picked.get(i).toByteArray()).isEqualTo(expected.build().toByteArray());
          }
        });
  }

  private static Doc pick(FieldPicker picker, Doc document, RandomGenerator random) {
    Stored stored = new Stored(document, random.nextInt(8));
    Doc picked = picker.pick(stored);
    assertThat(picked == null).isEqualTo(stored.copiesLeft < 0);
    return picked == null ? pick(picker, document, random) : picked;
  }

  /** Each is like the one before, but for the lengths of its texts and now and then a field. */
  private static List<Doc> documents(RandomGenerator random) {
    List<Doc> documents = new ArrayList<>();
    Doc last = Doc.EMPTY;
    for (int i = 0; i < 30; i++) {
      DocWriter next = new DocWriter();
      if (random.nextInt(3) == 0) {
        next.put(
            NAMES.get(random.nextInt(NAMES.size())),
            random.nextBoolean() ? Value.of("") : new RandomBson(random).value(1));
      }
      for (FieldCursor field = last.fields(); field.next(); ) {
        if (random.nextInt(20) > 0) {
          next.put(
              field,
              field.value().isString()
                  ? Value.of("a".repeat(random.nextInt(1 << random.nextInt(14))))
                  : field.value());
        }
      }
      last = next.copyAll(i % 5 == 0 ? new RandomQuery(random).document(2) : Doc.EMPTY).build();
      documents.add(last);
    }
    return documents;
  }

  @Test
  void longValuesThatAreNotWantedAreNotCopied() {
    String text = "x".repeat(100_000);
    Doc document = new DocWriter().put("a", text).put("b", 1).put("c", text).build();
    FieldPicker picker = FieldPicker.ofFirst(Set.of("b"));
    picker.pick(new Stored(document, 9));
    Stored second = new Stored(document, 9);

    assertThat(picker.pick(second).get("b").int32()).isOne();
    assertThat(second.copiedBytes).isLessThan(10_000);
  }

  @Test
  void itGivesUpOnTooManyOrTooLongNames() {
    DocWriter many = new DocWriter();
    for (int i = 0; i < 2000; i++) {
      many.put("f" + i, i);
    }
    for (DocWriter each : List.of(many, new DocWriter().put("n".repeat(200), 1))) {
      assertThat(FieldPicker.ofFirst(Set.of("a")).pick(new Stored(each.build(), 9))).isNull();
    }
  }
}
