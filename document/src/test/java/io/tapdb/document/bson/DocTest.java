// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DocTest {
  @Test
  void aNulInANameCannotEndIt() {
    Doc written = new DocWriter().put("a\0b", 1).build();
    assertThat(written.sameBytes(Json.parse("{'a\\ufffdb': 1}"))).isTrue();
  }

  @Test
  void fieldsAreFoundByNameAlsoBeyondAscii() {
    Doc doc = Json.parse("{a: 1, 'é': 2, 'éa': 3, '': 4}");
    assertThat(doc.get("a").int32()).isEqualTo(1);
    assertThat(doc.get("é").int32()).isEqualTo(2);
    assertThat(doc.get("éa").int32()).isEqualTo(3);
    assertThat(doc.get("").int32()).isEqualTo(4);
    assertThat(doc.get("b").isMissing()).isTrue();
    assertThat(doc.get("Ã©").isMissing()).isTrue();
  }

  @Test
  void optionsHaveTheFieldsOfTheirDocument() {
    Seeds.forEach(
        500,
        random -> {
          RandomBson bson = new RandomBson(random);
          List<String> names = Stream.generate(bson::text).limit(8).toList();
          DocWriter writer = new DocWriter();
          names.subList(0, random.nextInt(5)).forEach(name -> writer.put(name, random.nextInt()));
          Doc plain = writer.build();
          Doc options = plain.asOptions();
          assertThat(options.firstName()).isEqualTo(plain.firstName());
          for (String name : names) {
            assertThat(options.has(name)).isEqualTo(plain.has(name));
            assertThat(options.get(name)).hasToString(plain.get(name).toString());
          }
        });
  }

  @Test
  void binaryDataThatAreWrittenInPlaceMayBeShorterThanExpected() {
    DocWriter.Filler<RuntimeException> three =
        (into, from, length) -> {
          Arrays.fill(into, from, from + length, (byte) 7);
          return 3;
        };
    Doc filled = new DocWriter(16).putBinary("b", 100, three).put("n", 1).build();
    Doc copied =
        new DocWriter().put("b", Value.binary(0, new byte[] {7, 7, 7})).put("n", 1).build();
    assertThat(filled.toByteArray()).isEqualTo(copied.toByteArray());
  }

  @Test
  void aRewrittenDocumentHasTheSameBytes() {
    Seeds.forEach(
        200,
        random -> {
          Doc doc = new RandomBson(random).document(3);
          assertThat(rewrite(doc).sameBytes(doc)).isTrue();
        });
  }

  private static Doc rewrite(Doc doc) {
    DocWriter writer = new DocWriter(8);
    FieldCursor field = doc.fields();
    while (field.next()) {
      writer.put(field.name(), field.value());
    }
    return writer.build();
  }

  @Test
  void arraysNumberTheirElements() {
    Value array = DocWriter.array().add(Value.of("x")).add(Value.MISSING).add("y").buildArray();
    assertThat(array.doc().get("0").string()).isEqualTo("x");
    assertThat(array.doc().get("1").type()).isEqualTo(BsonTypes.NULL);
    assertThat(array.doc().get("2").string()).isEqualTo("y");
  }

  @Test
  void jsonRoundTripsThroughExtendedJson() {
    String json = "{\"a\": 1, \"b\": {\"$date\": \"2020-01-02T03:04:05Z\"}, \"c\": [1.5, \"x\"]}";
    assertThat(Json.parse(json).toString()).isEqualTo(json);
  }
}
