// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.perf.set.TemporaryDirectory;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.bson.json.JsonWriterSettings;

/** DuckDB's shell, which answers reports from typed tables in memory: what the hardware allows. */
record DuckDb(Path shell) {
  private static final String VARIABLE = "TAPDB_DUCKDB";
  private static final int RUNS = 5;
  private static final Pattern TIME = Pattern.compile("Run Time \\(s\\): real ([0-9.]+)");
  private static final JsonWriterSettings JSON =
      JsonWriterSettings.builder()
          .dateTimeConverter(
              (millis, out) ->
                  out.writeString(
                      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT)
                          .format(Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC))))
          .build();

  static Optional<DuckDb> installed() {
    return Optional.ofNullable(System.getenv(VARIABLE)).map(Path::of).map(DuckDb::new);
  }

  /** The median seconds of each report, in steps of a millisecond. */
  double[] seconds(Collection<Table> tables, List<DashboardQuery> reports)
      throws IOException, InterruptedException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("duckdb")) {
      List<String> script = new ArrayList<>(List.of("SET autoinstall_known_extensions = false;"));
      for (Table table : tables) {
        export(table, directory.path().resolve(table.collection() + ".json"));
        script.add(
            String.format(
                Locale.ROOT,
                "CREATE TABLE %1$s AS FROM read_json('%1$s.json');",
                table.collection()));
      }
      script.add(".timer on");
      reports.forEach(report -> script.addAll(Collections.nCopies(RUNS, report.sql() + ";")));
      Path input = Files.write(directory.path().resolve("script.sql"), script);
      Process process =
          new ProcessBuilder(shell.toString(), "-bail", "-csv")
              .directory(directory.path().toFile())
              .redirectInput(input.toFile())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      double[] times =
          TIME.matcher(output)
              .results()
              .mapToDouble(time -> Double.parseDouble(time.group(1)))
              .toArray();
      if (process.waitFor() != 0 || times.length != RUNS * reports.size()) {
        throw new IOException(shell + " has not answered all reports");
      }
      return IntStream.range(0, reports.size())
          .mapToDouble(
              i -> Arrays.stream(times, RUNS * i, RUNS * (i + 1)).sorted().toArray()[RUNS / 2])
          .map(median -> Math.max(0.001, median))
          .toArray();
    }
  }

  /** Leaves out the fields that no report reads, which cost a table of columns nothing. */
  private static void export(Table table, Path file) throws IOException {
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      for (Iterator<RawBsonDocument> all = table.documents().get(); all.hasNext(); ) {
        BsonDocument document = all.next().decode(new BsonDocumentCodec());
        document.keySet().removeIf(name -> name.startsWith(ReportData.UNREAD));
        out.append(document.toJson(JSON)).append('\n');
      }
    }
  }
}
