// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.shell.transfer.DocumentSource.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables with types as people bring them, and what the import says about them. */
class TypedSourceTest {
  private final List<String> notes = new ArrayList<>();

  private static String[] typed(String options) {
    return ("--columnsHaveTypes " + options).strip().split(" ", -1);
  }

  private List<BsonDocument> documents(String table, String options) throws IOException {
    return Tables.read(table, notes::add, typed(options)).stream().map(Entry::document).toList();
  }

  private DocumentSource open(InputFile input, String options) throws IOException {
    return Tables.open(input, notes::add, typed(options));
  }

  private static InputFile pipe(String table, Charset encoding) {
    return InputFile.ofPipe("-", new ByteArrayInputStream(table.getBytes(encoding)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          a.int32(),b.int32()/1,2//3,x | line 4, column 2 (b): 'x' does not fit int32(): it is no whole number. Nothing was imported; --parseGrace
          a.int32(),b.int32()/1,       | line 2, column 2 (b): '' does not fit int32(): it is empty; --ignoreBlanks
          a.int32()/3000000000         | it needs more than 32 bits; int64() takes it
          a.int32();b.double()/1;4,50  | it is no number; --decimal , reads it with a decimal comma.
          a.int32();b.int32()/1;1,250  | it is no whole number; --decimal . reads it with a decimal point.
          a.boolean()/WAHR             | it is not true, false, 1 or 0
          a.date_ms(dd.MM.yyyy)/5.1.24 | '5.1.24' does not fit date_ms(dd.MM.yyyy): a day of two digits is expected at '5.1.24'
          a.date(1-2-06)/25-12-24      | the month must be 1 to 12, not 25
          a.date(1-2-06)/2-30-24       | month 2 of 2024 has no day 30
          a.date(1-2-06)/2-3           | '-' is expected at its end
          a.date(1-2-06)/2-3-2024      | the layout ends before '24'
          a.date(15 MST)/09 CST        | only UTC and GMT are known
          a.date(YYYY-MM-DD)/1         | line 1, column 1 is 'a.date(YYYY-MM-DD)': its layout has no part of a date; this type takes one like 2006-01-02
          a.date_ms(yyyy-mm-dd)/1      | has a year and a day, but no month; this type takes one like yyyy-MM-dd HH:mm:ss
          a.int32(),b/1,2              | line 1, column 2 is 'b': it has no type
          a.float()/1                  | there is no type float; there are auto, binary
          a.int32(),b.date(Jan 2, 2006)/1,2 | a column that contains the separator needs quotes
          a.int32();b.double()/1;1.250 | column 'b' has '1.250' in line 2, which is 1250 with a decimal comma and 1.25 with
          """)
  void aRefusalComesBeforeTheFirstDocumentAndNamesItsCause(String table, String message)
      throws IOException {
    try (InputFile input = pipe(table.replace('/', '\n'), StandardCharsets.UTF_8)) {
      assertThatThrownBy(() -> open(input, ""))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(message);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "windows-1252"})
  void readsWhatASpreadsheetSaves(String encoding) throws IOException {
    String table =
        """
        Stand: Januar\r
        Größe.Int32();Preis.DECIMAL();Tag.date_ms(dd.MM.yyyy);Ort.string();Neu.boolean();\r
        ;;;;;\r
        \r
        1.250;1.025,70;05.01.2024;Schönefeld bei Köln;TRUE;\r
        ;;;;;\r
        """;
    try (InputFile input = pipe(table, Charset.forName(encoding))) {
      DocumentSource source = open(input, "--decimal ,");

      assertThat(source.next().document())
          .isEqualTo(
              BsonDocument.parse(
                  "{'Größe': 1250, Preis: NumberDecimal('1025.70'), Tag: {$date:"
                      + " '2024-01-05T00:00:00Z'}, Ort: 'Schönefeld bei Köln', Neu: true}"));
      assertThat(source.next()).isNull();
    }
  }

  @Test
  void aDecimalMarkHoldsForNumbersOnly() throws IOException {
    String table = "a.auto();b.auto();c.string();d.double();e.int32()\n4,5;4.5;4,5;1,250.5;007";

    assertThat(documents(table, "--decimal , --decimal d=. --text e"))
        .containsExactly(BsonDocument.parse("{a: 4.5, b: '4.5', c: '4,5', d: 1250.5, e: '007'}"));
    assertThatThrownBy(() -> documents("a.double()\n4.5", "--decimal ,"))
        .hasMessageContaining("it is no number with a decimal comma");
  }

  @Test
  void numbersThatStayTextAreNoted() throws IOException {
    assertThat(documents("a.auto();b.int32()\n4,50;1", ""))
        .containsExactly(BsonDocument.parse("{a: '4,50', b: 1}"));
    assertThat(notes).singleElement().asString().contains("'4,50' in line 2", "--decimal a=,");
  }

  @ParameterizedTest
  @CsvSource({
    "autoCast, has read 1 cell as auto()",
    "skipField, has left out 1 field",
    "skipRow, has left out 1 row"
  })
  void whatGraceLetsPassIsNamedAndCounted(String grace, String total) throws IOException {
    assertThat(documents("a.int32()\n1\nx\n", "--parseGrace " + grace)).isNotEmpty();
    assertThat(notes)
        .containsExactly(
            "line 3, column 1 (a): 'x' does not fit int32(): it is no whole number",
            "--parseGrace " + total);
  }

  @Test
  void aTableWhoseRowsAreAllSkippedDropsNothing() throws IOException {
    try (InputFile input = pipe("a.int32()\nx\n", StandardCharsets.UTF_8)) {
      BeforeImport source = new BeforeImport(open(input, "--parseGrace skipRow"), () -> {});

      assertThatThrownBy(source::next).hasMessageContaining("no row fits the types");
      assertThat(source.hasRun()).isFalse();
    }
  }

  @Test
  void aLongPipeWithADecimalMarkStopsAtTheCell() {
    String row = "1," + "a".repeat(1000) + "\n";
    int rows = InputFile.HEAD / row.length() + 10;
    String table = "a.int32(),b.string()\n" + row.repeat(rows) + "x,y\n";

    assertThatThrownBy(() -> documents(table, "--decimal ."))
        .hasMessageContainingAll("line " + (rows + 2) + ", column 1", "stopped before this line");
  }

  @Test
  void namesComeFromAFileInAnyEncoding(@TempDir Path directory) throws IOException {
    Path fields = directory.resolve("fields");
    Files.writeString(fields, "größe.int32() \r\n\r\nb.string()\r\n", StandardCharsets.UTF_16);
    String[] options = {"--columnsHaveTypes", "--fieldFile", fields.toString()};

    assertThat(Tables.read("1,2", notes::add, options).getFirst().document())
        .isEqualTo(BsonDocument.parse("{'größe': 1, b: '2'}"));
    assertThatThrownBy(() -> Tables.read("größe,b\n1,2", notes::add, options))
        .hasMessageContaining("--skip-lines 1 passes over a header line");
    Files.writeString(fields, "a.int32()\nb\n");
    assertThatThrownBy(() -> Tables.read("1,2", notes::add, options))
        .hasMessageStartingWith("--fieldFile, column 2 is 'b'");
    Files.writeString(fields, "\n");
    assertThatThrownBy(() -> Tables.read("1,2", notes::add, options))
        .hasMessageEndingWith("names no column");
  }

  @Test
  void typesThatAreNotAskedForAreNoted() throws IOException {
    assertThat(Tables.read("a.int32()\n1\n", notes::add)).hasSize(1);
    assertThat(notes).singleElement().asString().contains("--columnsHaveTypes");
  }
}
