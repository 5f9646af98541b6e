// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.RandomBson;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.types.Decimal128;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;

/** Goal: a block answers as its documents would, and its stored form stays readable. */
class BlockTest {
  private static final byte[] SERIES = {0x10, 0x04};

  /** The block of {@link #pinned} at feature level 5. */
  private static final String STORED =
      """
      AQoACgdfaWQAAAYJdAAABwNtAAMMAm5hbWUAAwgIb24AAA4BcHJpY2UAAAwSd2lkZQAACgFyYXcAAAYQbgAABhNuAAIJ
      AQAAAgAJAQAAAgEBgAEAAAQAEAQAADAAAAACAAAAAAEBAAIAAQAA0A8AAQIAAgAmAADKTgAAyk4AAICAgNAMAAAAgoiY
      wKABAAEBnoCAAQAAAQYAAggNAAAAAACws0YBAAAAAAAgAwAAEAAAAAoAAAAEAAQAAABzMHgAMTIBAAADAQPbtm0IAAAA
      AQHw//8SAAAAAAAAuEACAQAAMgAAAAAAJwAAAAC0ohFUAQAH1Ka81uhIAQJRFEUBBAAGAAAArc34rNGRAQECVRbbD0lA
      2w9JQP8AALC0ocTq/pCJgAEAHwAAQMAAAIBOAAEFAwEbE8fGxgYAAAoAAACAgICACAARAACsAgAAAICAgICAgIC8YAA=
      """;

  private static byte[] bytesOf(List<Doc> documents) {
    BlockWriter writer = new BlockWriter(documents.size());
    for (int i = 0; i < documents.size(); i++) {
      writer.add(
          Slice.of(SeriesKey.of(SERIES, i * 1000L, i + 1), documents.get(i).toByteArray()), 1);
    }
    return writer.build();
  }

  private static Slice slice(String... documents) {
    return new Block(bytesOf(Stream.of(documents).map(Json::parse).toList())).slice(0);
  }

  @Test
  void fieldsAndBoundsAgreeWithTheDocuments() {
    Seeds.forEach(
        300,
        random -> {
          RandomBson bson = new RandomBson(random);
          List<Doc> documents = new ArrayList<>();
          for (int i = random.nextInt(12); i >= 0; i--) {
            documents.addAll(Collections.nCopies(1 + random.nextInt(3), bson.document(3)));
          }
          int from = random.nextInt(documents.size());
          Slice slice = new Block(bytesOf(documents)).slice(0).part(from, documents.size());
          for (int row = 0; row < slice.size(); row++) {
            check(slice, row, documents.subList(from, documents.size()));
          }
        });
  }

  private static void check(Slice slice, int row, List<Doc> documents) {
    assertThat(slice.document(row, Fields.ALL).toByteArray())
        .isEqualTo(documents.get(row).toByteArray());
    for (FieldCursor field = documents.get(row).fields(); field.next(); ) {
      String name = field.name();
      Value value = documents.get(row).get(name);
      assertThat(slice.values(name).apply(row).sameBytes(value)).isTrue();
      assertThat(slice.document(row, Fields.of(Set.of(name))).get(name).sameBytes(value)).isTrue();
      assertThat(name.contains(".") || slice.mayHave(name, value, value)).isTrue();
      assertThat(name.contains(".") || slice.rowsThatMayHave(name, value, value).get(row)).isTrue();
      if (slice.isConstant(name)) {
        assertThat(documents).allMatch(each -> each.get(name).sameBytes(value));
      }
    }
  }

  @Test
  void onlyTheNamedFieldsAreRead() {
    Slice slice = slice("{a: 1, b: {c: [2, 3]}, d: 'x'}", "{d: 'x', a: 1.5}");
    assertThat(slice.document(0, Fields.of(Set.of("b"))))
        .hasToString(Json.parse("{b: {c: [2, 3]}}").toString());
    assertThat(slice.isConstant("d")).isTrue();
    assertThat(slice.isConstant("a")).isFalse();
  }

  @Test
  void minimumAndMaximumRuleOutRanges() {
    Slice slice = slice("{a: {b: 10}}", "{a: {b: 20.5}}", "{a: {b: 12}}", "{a: 99}");
    assertThat(slice.mayHave("a.b", Value.of(11), Value.of(11))).isTrue();
    assertThat(slice.mayHave("a.b", Value.of(21), Value.MAX_KEY)).isFalse();
    assertThat(slice.mayHave("a.b", Value.MIN_KEY, Value.of(9L))).isFalse();
    assertThat(slice.mayHave("a.b", Value.date(0), Value.date(99))).isFalse();
    assertThat(slice.rowsThatMayHave("a.b", Value.of(11), Value.of(30))).hasToString("{1, 2}");
    assertThat(slice.mayHave("z", Value.MIN_KEY, Value.MAX_KEY)).isFalse();
  }

  @Test
  void aStoredBlockStaysReadable() {
    List<Doc> documents = IntStream.range(0, 24).mapToObj(BlockTest::pinned).toList();
    Slice slice = new Block(Base64.getMimeDecoder().decode(STORED)).slice(0);
    for (int row = 0; row < documents.size(); row++) {
      check(slice, row, documents);
      assertThat(slice.key(row)).isEqualTo(SeriesKey.of(SERIES, row * 1000L, row + 1));
    }
  }

  /** Has every layout and every encoding. */
  private static Doc pinned(int i) {
    return new DocWriter()
        .put("_id", new ObjectId("650000000102030405" + (100010 + i)))
        .putDate("t", i * 1000L)
        .open("m")
        .put("name", "s" + i % 3 + "x")
        .put("on", i > 3)
        .close()
        .put("price", i / 4.0)
        .put("wide", i % 3 * 0x123456789abL + i % 2)
        .put("raw", Math.PI)
        .put("n", i == 9 ? Value.of(Decimal128.parse("1.50")) : Value.of(i == 5 ? 1 << 30 : -i % 4))
        .build();
  }
}
