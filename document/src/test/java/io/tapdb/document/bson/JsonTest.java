// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class JsonTest {
  private static MalformedJson.Kind refused(String json, int maxBytes) {
    try {
      Json.parse(json, maxBytes);
    } catch (MalformedJson malformed) {
      assertThat(malformed.getMessage())
          .isNotBlank()
          .doesNotContain("java.")
          .doesNotContain("org.bson");
      return malformed.kind();
    }
    return null;
  }

  @Test
  void aBeginningIsAPrefixOfTheWholeText() {
    Doc document = Json.parse("{a: [1, 'two', {b: null}]}");
    String whole = Json.write(document);
    for (int chars = 0; chars <= whole.length() + 2; chars++) {
      assertThat(Json.beginning(Value.of(document), chars))
          .isEqualTo(whole.substring(0, Math.min(chars, whole.length())));
    }
  }

  @Test
  void aMessageGetsOnlyTheBeginningOfAHugeValue() {
    Value huge = Value.of("\1".repeat(1 << 20));
    assertThat(huge.toString().length()).isEqualTo(1 << 18);
    assertThat(new DocWriter().put("a", huge).build().toString().length()).isEqualTo(1 << 18);
  }

  @Test
  void oldBinaryDataAreWrittenWithOrWithoutTheirSecondLength() {
    String json = "{\"$binary\": {\"base64\": \"Bw==\", \"subType\": \"02\"}}";
    assertThat(Json.write(Value.binary(2, new byte[] {1, 0, 0, 0, 7}))).isEqualTo(json);
    assertThat(Json.write(Value.binary(2, new byte[] {7}))).isEqualTo(json);
    assertThat(Json.write(Value.binary(2, new byte[] {-1, -1, -1, -1}))).contains("/////w==");
  }

  @Test
  void textThatIsNotOneDocumentIsMalformed() {
    for (String json :
        new String[] {
          "",
          " ",
          "5",
          "[1]",
          "null",
          "{",
          "{a:",
          "{a: 1",
          "{a: 1}}",
          "{a: 1} {b: 1}",
          "{a: 1} 5",
          "{a: 1},",
          "{a: 1} x",
          "{a: {$oid: 5}}",
          "{a: {$numberDecimal: 'x'}}",
          "{a: {$uuid: 'x'}}",
          "{a: {$binary: {base64: '***', subType: '00'}}}",
          "{a: HexData(0, 'x')}",
          "{'a\\u0000b': 1}",
          "{a: NumberLong('x')}",
          "{a: {$code: 'x', $scope: 5}}"
        }) {
      assertThat(refused(json, 1000)).as(json).isEqualTo(MalformedJson.Kind.SYNTAX);
    }
  }

  @Test
  void aDocumentMayHaveSpaceAroundIt() {
    assertThat(Json.parse(" \n {a: 1} \n ", 100)).hasToString("{\"a\": 1}");
  }

  @Test
  void aDocumentThatIsNestedTooDeepIsRefusedAsThat() {
    for (int levels : new int[] {2000, 100_000}) {
      String json = "{a: " + "[".repeat(levels) + "]".repeat(levels) + "}";
      assertThat(refused(json, Integer.MAX_VALUE)).isEqualTo(MalformedJson.Kind.TOO_DEEP);
    }
  }

  @Test
  void aDocumentThatBecomesTooLongIsRefusedAsThat() {
    String json = "{a: [1" + ",1".repeat(10_000) + "]}";
    assertThat(refused(json, 1000)).isEqualTo(MalformedJson.Kind.TOO_LONG);
    assertThat(refused(json, 200_000)).isNull();
  }

  @Test
  void withoutALimitTheParsersOwnErrorComesThrough() {
    assertThatThrownBy(() -> Json.parse("{")).isInstanceOf(org.bson.json.JsonParseException.class);
  }
}
