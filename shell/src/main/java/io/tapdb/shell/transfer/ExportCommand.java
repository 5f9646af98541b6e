// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapCursor;
import io.tapdb.shell.cli.Passwords;
import io.tapdb.shell.print.Plural;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tapdb export}: writes the documents of a collection to a file. */
@Command(
    name = "export",
    description = "Writes the documents of a collection to a file.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ExportCommand implements Callable<Integer> {
  private static final int DOCUMENTS_BETWEEN_UPDATES = 256;

  private enum Form {
    NDJSON,
    ARRAY,
    CSV,
    BSON
  }

  @Mixin private TransferTarget target;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "output file; .gz is compressed (default: standard output)")
  private String file = InputFile.STANDARD;

  @Option(
      names = "--type",
      paramLabel = "ndjson|array|csv|bson",
      description =
          "canonical Extended JSON, one document per line or in an array, a table, or BSON (default: csv"
              + " if the file's name ends with .csv or .csv.gz, otherwise ndjson)")
  private Form type;

  @Option(
      names = "--query",
      paramLabel = "JSON",
      description = "exports only the documents that match this filter")
  private String query = "{}";

  @Option(
      names = "--fields",
      paramLabel = "NAME,...",
      split = ",",
      hideParamSyntax = true,
      description =
          "columns of a table (default: all fields, which takes a second pass over the data)")
  private List<String> fields = new ArrayList<>();

  @Option(
      names = "--raw",
      description =
          "writes no ' in front of text that a spreadsheet would take for a formula or a number")
  private boolean raw;

  @Option(names = "--no-progress", description = "shows no progress bar")
  private boolean noProgress;

  @Override
  public Integer call() throws InterruptedException {
    return target.run(
        InputFile.STANDARD.equals(file) ? "standard output" : file, Passwords::ask, this::transfer);
  }

  private int transfer(TapClient client) throws IOException {
    if (type == null) {
      type = FileType.isCsv(file) ? Form.CSV : Form.NDJSON;
    }
    if ((raw || !fields.isEmpty()) && type != Form.CSV) {
      throw new IllegalArgumentException(
          (raw ? "--raw" : "--fields") + " is only for tables (--type csv)");
    }
    BsonDocument filter = filter();
    TapCollection<RawBsonDocument> collection =
        client.database(target.database(client)).collection(target.collection()).withRaw();
    long begun = System.nanoTime();
    AtomicLong exported = new AtomicLong();
    long expected =
        filter.isEmpty() ? collection.estimatedDocumentCount() : collection.countDocuments(filter);
    long marked;
    try (OutputFile output = OutputFile.create(file);
        Progress progress = progress(expected, exported)) {
      IfInterrupted telling =
          new IfInterrupted(() -> tellInterrupted(output, progress, exported.get()));
      try {
        marked = write(collection, filter, output, exported, progress);
      } finally {
        telling.cancel();
      }
    }
    if (marked > 0) {
      System.err.println(
          Plural.of(marked, "cell")
              + " marked with a leading ' as text for spreadsheets; --raw turns that off");
    }
    System.err.printf(
        Locale.ROOT,
        "%,d documents exported from %s.%s, in %.1f s%n",
        exported.get(),
        target.database(client),
        target.collection(),
        (System.nanoTime() - begun) / 1e9);
    return 0;
  }

  /** Returns how many cells have got a {@link TextMark}. */
  private long write(
      TapCollection<RawBsonDocument> collection,
      BsonDocument filter,
      OutputFile output,
      AtomicLong exported,
      Progress progress)
      throws IOException {
    DocumentSink sink = sink(output.content(), collection, filter);
    try (TapCursor<RawBsonDocument> documents = cursor(collection, filter)) {
      while (documents.hasNext()) {
        sink.write(documents.next());
        if (exported.incrementAndGet() % DOCUMENTS_BETWEEN_UPDATES == 0) {
          progress.update();
        }
      }
    }
    sink.finish();
    output.complete();
    return sink instanceof CsvSink table ? table.markedCells() : 0;
  }

  private static void tellInterrupted(OutputFile output, Progress progress, long exported) {
    progress.close();
    String left;
    try {
      left = output.abandon();
    } catch (IOException failed) {
      left = "the incomplete file remains: " + failed.getMessage();
    }
    System.err.println(
        "The export was interrupted after " + Plural.of(exported, "document") + ": " + left);
  }

  private BsonDocument filter() {
    try {
      return JsonSource.parse(query);
    } catch (RuntimeException unreadable) {
      throw new IllegalArgumentException("--query is not JSON: " + unreadable.getMessage());
    }
  }

  private static TapCursor<RawBsonDocument> cursor(
      TapCollection<RawBsonDocument> collection, BsonDocument filter) {
    return collection.find(filter).prefetch(true).cursor();
  }

  private DocumentSink sink(
      OutputStream content, TapCollection<RawBsonDocument> collection, BsonDocument filter)
      throws IOException {
    if (type == Form.BSON) {
      return new BsonSink(content);
    }
    Writer out =
        new BufferedWriter(new OutputStreamWriter(content, StandardCharsets.UTF_8), 1 << 16);
    if (type != Form.CSV) {
      return new JsonSink(out, type == Form.ARRAY);
    }
    if (!fields.isEmpty()) {
      return new CsvSink(out, fields, raw);
    }
    Set<String> names = new LinkedHashSet<>();
    try (TapCursor<RawBsonDocument> documents = cursor(collection, filter)) {
      while (documents.hasNext()) {
        CsvSink.addNames(documents.next(), "", names);
      }
    }
    return new CsvSink(out, List.copyOf(names), raw);
  }

  private Progress progress(long expected, AtomicLong exported) {
    return noProgress ? Progress.none() : Progress.ofDocuments("export", expected, exported::get);
  }
}
