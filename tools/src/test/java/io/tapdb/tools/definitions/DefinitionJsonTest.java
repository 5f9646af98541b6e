// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionJsonTest {
  private static Doc parse(String text) {
    return DefinitionJson.parse(text.getBytes(UTF_8));
  }

  /** A tilde stands for the end of a line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {~"options": {~"max": 5,~"max": 7~}~}              | line 4: "max" occurs twice
          {~"indexes": [],~"ns": "d.c",~"indexes": [~{}~]~}  | line 4: "indexes" occurs twice
          {~"indexes": [{~"key": {"a": 1, "a": -1}~}]~}      | line 3: "a" occurs twice
          {~"ns": "d.c",~// for the till~"options": {}~}     | line 3: JSON has no comments
          {~"ns": "d.c" /* old */~}                          | line 2: JSON has no comments
          {~"options": {~"max": 7*24~}~}                     | line 3: Invalid JSON number
          {~"options": {}~},~"indexes": []~}                 | line 3:
          {~"options": {}~}~}~                               | line 4:
          {~"options": {~}~~                                 | line 3:
          ~[1]                                               | line 2: it is not a document
          """)
  void aMistakeIsReportedWithItsLine(String text, String message) {
    assertThatThrownBy(() -> parse(text.replace('~', '\n'))).hasMessageStartingWith(message);
  }

  @Test
  void anotherEncodingIsRefused() {
    assertThatThrownBy(() -> DefinitionJson.parse("{\n\"ns\": \"d.Größen\"}".getBytes(ISO_8859_1)))
        .hasMessage("line 2: the text is not UTF-8");
  }

  @Test
  void queriesComeBackAsTheyWere() {
    DocWriter validator = new DocWriter().open("validator");
    validator.open("a").put("$regex", "^x").put("$options", "mi").close();
    validator.open("b").put("$options", "i").put("$regex", "\"#//").close();
    validator.open("c").open("$not").put("$regex", "y").put("$options", "").close().close();
    validator.open("d").put("$type", "string").close().open("e").put("$type", 16).close();
    validator.put("text", "{\"f\": {\"$regex\": 'tapdb://h/d.c'}}");
    validator.copyAll(Json.parse("{f: /z/i, g: [NumberLong(2), 2, 2.0, NumberDecimal('2')]}"));
    Doc content = validator.close().build();

    assertThat(parse(DefinitionJson.write(content)).toByteArray()).isEqualTo(content.toByteArray());
  }

  @Test
  void numbersOutsideOfQueriesStayPlain() {
    assertThat(DefinitionJson.write(Json.parse("{size: NumberLong(4096)}")))
        .isEqualTo("{\n  \"size\": 4096\n}\n");
  }

  @Test
  void theShellsNotationAndRegularExpressionsInListsAreRead() {
    Doc read = parse("\uFEFF{a: /it's #1/, b: 'x', in: [{$regex: 'a', $options: 'i'}]}");

    assertThat(read.get("a").type()).isEqualTo(BsonTypes.REGEX);
    assertThat(read.get("in").doc().get("0").type()).isEqualTo(BsonTypes.REGEX);
  }
}
