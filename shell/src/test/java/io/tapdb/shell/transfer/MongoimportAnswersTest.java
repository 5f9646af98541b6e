// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.transfer.DocumentSource.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.ParameterException;

/** Compares imports with the recorded answers of mongoimport, in the resources of that name. */
class MongoimportAnswersTest {
  private static final BsonValue FAILS = new BsonString("(the import fails)");

  @TempDir private static Path directory;

  static Stream<Arguments> cells() throws IOException {
    return rows("cells.txt");
  }

  static Stream<Arguments> tables() throws IOException {
    return rows("tables.txt");
  }

  /** The last column is the answer: that of mongoimport, unless another one follows it. */
  private static Stream<Arguments> rows(String name) throws IOException {
    try (InputStream in =
        MongoimportAnswersTest.class.getResourceAsStream("/mongoimport/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> List.of(line.split(" \\| ", -1)))
          .map(
              row ->
                  Arguments.of(row.get(0), value(row.get(1)).asString().getValue(), row.getLast()));
    }
  }

  private static BsonValue value(String json) {
    return json.equals("fails") ? FAILS : BsonDocument.parse("{v: " + json + "}").get("v");
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aCellIsReadAsRecorded(String type, String cell, String answer) throws IOException {
    BsonValue all = imported(quoted("v." + type) + quoted(cell), List.of("--columnsHaveTypes"));

    assertThat(all.isArray() ? all.asArray().getFirst().asDocument().get("v") : all)
        .as("%s as %s", cell, type)
        .isEqualTo(value(answer));
  }

  private static String quoted(String cell) {
    return "\"" + cell.replace("\"", "\"\"") + "\"\n";
  }

  @ParameterizedTest
  @MethodSource("tables")
  void aTableIsReadAsRecorded(String options, String table, String answer) throws IOException {
    assertThat(imported(table, List.of(options.split(" ", -1))))
        .as("%s with %s", table, options)
        .isEqualTo(value(answer));
  }

  private static BsonValue imported(String table, List<String> given) throws IOException {
    List<String> words = new ArrayList<>(given);
    FileType type = words.removeAll(List.of("--type", "tsv")) ? FileType.TSV : FileType.CSV;
    int at = words.indexOf("--fieldFile") + 1;
    if (at > 0) {
      String fields = words.get(at).replace("\\n", "\n");
      words.set(at, Files.writeString(directory.resolve("fields"), fields).toString());
    } else if (!words.contains("--fields")) {
      words.add("--headerline");
    }
    byte[] bytes = table.getBytes(StandardCharsets.UTF_8);
    try (InputFile input = InputFile.ofPipe("-", new ByteArrayInputStream(bytes))) {
      TableOptions options = TableOptions.of(words.toArray(String[]::new));
      options.prepareFor(type);
      DocumentSource source = type.open(input, null, options, null, Progress::none, note -> {});
      BsonArray documents = new BsonArray();
      for (Entry entry = source.next(); entry != null; entry = source.next()) {
        if (entry.document() == null) {
          return FAILS;
        }
        documents.add(entry.document());
      }
      return documents;
    } catch (IllegalArgumentException | ParameterException refused) {
      assertThat(refused)
          .as("a refusal, and no accident")
          .isNotInstanceOf(NumberFormatException.class);
      return FAILS;
    }
  }
}
