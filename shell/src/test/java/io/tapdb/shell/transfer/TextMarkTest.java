// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.transfer.DocumentSource.Entry;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exported text stays text, in a spreadsheet and in an import. */
class TextMarkTest {
  private static final List<String> PIECES =
      List.of(
          "'~'~=~+~-~@~\t~\r~\n~\r\n~ ~\u00a0~\"~,~;~|~0~7~12~250~\u2212~e~true~FALSE~{~}~[~]~a: 1~SUM(A1)~x~語~🙂~\uff1d"
              .split("~"));

  private final List<String> notes = new ArrayList<>();

  private static String export(List<BsonDocument> documents, boolean isRaw) throws IOException {
    Set<String> names = new LinkedHashSet<>();
    documents.forEach(document -> CsvSink.addNames(document, "", names));
    StringWriter out = new StringWriter();
    CsvSink sink = new CsvSink(out, List.copyOf(names), isRaw);
    for (BsonDocument document : documents) {
      sink.write(new RawBsonDocument(document, new BsonDocumentCodec()));
    }
    sink.finish();
    return out.toString();
  }

  private List<BsonDocument> load(String table, String... options) throws IOException {
    List<BsonDocument> all = new ArrayList<>();
    for (Entry entry : Tables.read(table, notes::add, options)) {
      assertThat(entry.problem()).isNull();
      all.add(entry.document());
    }
    return all;
  }

  private static String text(RandomGenerator random, int minPieces) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(minPieces, 5); left > 0; left--) {
      text.append(PIECES.get(random.nextInt(PIECES.size())));
    }
    return text.toString();
  }

  private static BsonValue value(RandomGenerator random) {
    return switch (random.nextInt(8)) {
      case 0 -> new BsonInt32(random.nextInt(-20, 20));
      case 1 -> new BsonDouble(random.nextGaussian());
      case 2 -> BsonBoolean.valueOf(random.nextBoolean());
      default -> new BsonString(text(random, 0));
    };
  }

  private static List<BsonDocument> documents(RandomGenerator random) {
    List<String> names = new ArrayList<>();
    for (int left = random.nextInt(1, 5); left > 0; left--) {
      names.add(text(random, 1));
    }
    List<BsonDocument> documents = new ArrayList<>();
    for (int left = random.nextInt(1, 9); left > 0; left--) {
      BsonDocument document = new BsonDocument();
      for (String name : names) {
        if (document.isEmpty() || random.nextInt(5) > 0) {
          document.put(name, value(random));
        }
      }
      documents.add(document);
    }
    return documents;
  }

  @Test
  void anyNamesAndTextsComeBackAndNoCellIsAFormula() {
    Seeds.forEach(
        1500,
        random -> {
          List<BsonDocument> documents = documents(random);
          String table = export(documents, false);
          assertThat(load(table)).as(table).isEqualTo(documents);
          for (CSVRecord row : CSVFormat.RFC4180.parse(new StringReader(table))) {
            assertThat(row.toList())
                .filteredOn(cell -> !CellValue.read(cell).isNumber())
                .noneMatch(cell -> cell.matches("(?s)\\s*[-=+@\uff1d].*|[\t\r].*"));
          }
        });
  }

  @Test
  void onlyTextThatWouldBeMisreadHasTheMark() throws IOException {
    List<BsonDocument> one =
        List.of(
            BsonDocument.parse(
                """
                {'@at': '=A1*2', n: -8, t: '-8', zip: '01067', day: '2026-03-01', own: "'+1",
                 word: "'tis", street: '5th Avenue', list: [1.5]}"""));
    String rest = "'tis,5th Avenue,[{$numberDouble: 1.5}]";

    assertThat(export(one, false).replace("\"", "").lines())
        .containsExactly(
            "'@at,n,t,zip,day,own,word,street,list",
            "'=A1*2,-8,'-8,'01067,'2026-03-01,''+1," + rest);
    assertThat(export(one, true).replace("\"", "").lines())
        .containsExactly(
            "@at,n,t,zip,day,own,word,street,list", "=A1*2,-8,-8,01067,2026-03-01,'+1," + rest);
    assertThat(load(export(one, false))).isEqualTo(one);
    assertThat(notes)
        .containsExactly(
            "the ' that export writes in front of text was removed from 6 cells; --raw keeps it");
    assertThat(export(List.of(BsonDocument.parse("{d: {$numberDouble: '-Infinity'}}")), false))
        .contains("\"'-Infinity\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'=a,b\n'-3,''=x\n",
        "'=a,b\r\n\"'-3\",\"''=x\"\r\n",
        "\"'=a\",\"b\"\n\"'-3\",\"''=x\"\n",
        "\"'=a\";\"b\"\r\n\"'-3\";\"''=x\"\r\n"
      })
  void tablesFromElsewhereKeepTheirApostrophes(String table) throws IOException {
    assertThat(load(table)).containsExactly(BsonDocument.parse("{\"'=a\": \"'-3\", b: \"''=x\"}"));
    assertThat(notes).isEmpty();
  }

  @Test
  void optionsOfTheImportApplyToExportedTables() throws IOException {
    String table = "\"a\",\"b\"\r\n\"'1,5\",'-3\r\n";
    BsonDocument read = BsonDocument.parse("{a: '1,5', b: \"'-3\"}");

    assertThat(load(table, "--decimal", ",")).containsExactly(read);
    assertThat(load(table, "--text", "a")).containsExactly(read);
    assertThat(load(table, "--raw"))
        .containsExactly(BsonDocument.parse("{a: \"'1,5\", b: \"'-3\"}"));
    assertThat(load("\"a\"\r\n\"'=1\"\r\n", "--skip-lines", "1", "--fields", "c"))
        .containsExactly(BsonDocument.parse("{c: '=1'}"));
  }
}
