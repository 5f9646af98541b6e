// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.shell.cli.Connection;
import io.tapdb.shell.cli.Passwords;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bson.BsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tapdb import}: imports documents from a file into a collection. */
@Command(
    name = "import",
    description = "Imports documents from a file into a collection.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ImportCommand implements Callable<Integer> {
  /** The survey of a smaller table is over before anybody waits for it. */
  private static final long LONG_SURVEY_BYTES = 10 << 20;

  @Mixin private TransferTarget target;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "JSON documents, one per line or in an array, a table with a header line, or BSON; .gz"
              + " is compressed (default: standard input)")
  private String file = InputFile.STANDARD;

  @Option(
      names = "--type",
      paramLabel = "json|csv|tsv|bson",
      description = "type of the file (default: by its name)")
  private FileType type;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "encoding of the text, such as windows-1252 (default: detected)")
  private String encoding;

  @Mixin private TableOptions table;

  @Mixin private SeriesOptions series;

  @Option(
      names = "--drop",
      description = "drops the collection before the first document is stored")
  private boolean drop;

  @Option(
      names = "--mode",
      paramLabel = "insert|upsert",
      description =
          "insert rejects documents whose _id exists, upsert replaces the old ones (default:"
              + " insert)")
  private Importer.Mode mode = Importer.Mode.INSERT;

  @Option(names = "--stop-on-error", description = "stops at the first rejected line")
  private boolean stopOnError;

  @Option(names = "--no-progress", description = "shows no progress bar")
  private boolean noProgress;

  @Override
  public Integer call() throws InterruptedException {
    return InputFile.STANDARD.equals(file)
        ? target.run("standard input", Passwords::askAtTerminal, this::transfer)
        : target.run(file, Passwords::ask, this::transfer);
  }

  private int transfer(TapClient client) throws IOException, InterruptedException {
    FileType named = type == null ? FileType.ofName(file) : type;
    table.prepareFor(named);
    series.check();
    try (InputFile input = InputFile.open(file)) {
      if (type == null) {
        type =
            named == FileType.BSON && !BsonSource.beginsIn(input.content()) ? FileType.JSON : named;
      }
      Rejections rejections = new Rejections(System.err, type.unit());
      DocumentSource source = series.dated(open(input));
      TapDatabase database = client.database(target.database(client));
      TapCollection<BsonDocument> collection =
          database.collection(target.collection(), new BsonDocumentCodec());
      BeforeImport prepared = new BeforeImport(source, () -> prepare(database));
      Importer importer = new Importer(collection, mode, stopOnError, rejections);
      Summary summary = new Summary(importer, rejections, target.namespace(client));
      try (Progress progress = progress("import", input)) {
        IfInterrupted telling = new IfInterrupted(() -> summary.endAndTell(progress));
        try {
          importer.run(prepared, progress::update);
        } finally {
          telling.cancel();
        }
      } finally {
        summary.tell();
      }
      if (drop && !prepared.hasRun()) {
        System.err.println("note: no document could be read, so the collection was not dropped");
      }
      if (type == FileType.JSON && !importer.hasRead() && rejections.count() > 0) {
        System.err.println("note: nothing was read as JSON; --type csv reads a table");
      }
      return rejections.count() == 0 ? 0 : Connection.FAILED;
    }
  }

  private DocumentSource open(InputFile input) throws IOException {
    return type.open(
        input,
        charset(),
        table,
        series.timeField(),
        () -> input.size() < LONG_SURVEY_BYTES ? Progress.none() : progress("check", input),
        note -> System.err.println("note: " + note));
  }

  private void prepare(TapDatabase database) {
    if (drop) {
      database.collection(target.collection()).drop();
    }
    series.create(database, target.collection());
  }

  private Charset charset() {
    try {
      return encoding == null ? null : Charset.forName(encoding);
    } catch (IllegalArgumentException unknown) {
      throw new IllegalArgumentException(
          "--encoding must be a name such as UTF-8, UTF-16 or windows-1252, not '"
              + encoding
              + "'");
    }
  }

  /** The summary of an import, printed once, however it ends. */
  private static final class Summary {
    private static final String TO_GO_ON =
        "The import was interrupted. To repeat it without duplicates, use --mode upsert if every"
            + " document of the file has an _id, or --drop to replace the whole collection.";

    private final Importer importer;
    private final Rejections rejections;
    private final String namespace;
    private final long begun = System.nanoTime();
    private final AtomicBoolean reported = new AtomicBoolean();

    Summary(Importer importer, Rejections rejections, String namespace) {
      this.importer = importer;
      this.rejections = rejections;
      this.namespace = namespace;
    }

    /** Prints the summary when no reply is outstanding any more. */
    void endAndTell(Progress progress) {
      try {
        importer.end();
      } catch (InterruptedException hurried) {
        Thread.currentThread().interrupt();
      }
      progress.close();
      tell();
    }

    void tell() {
      if (reported.compareAndSet(false, true)) {
        System.err.printf(
            Locale.ROOT,
            "%,d documents imported into %s, %,d rejected, in %.1f s%n",
            importer.imported(),
            namespace,
            rejections.count(),
            (System.nanoTime() - begun) / 1e9);
        if (importer.unacknowledged() > 0) {
          System.err.printf(
              Locale.ROOT,
              "%,d more were sent but not acknowledged: they may have been imported%n",
              importer.unacknowledged());
        }
        if (importer.isCutShort()) {
          System.err.println(TO_GO_ON);
        }
      }
    }
  }

  private Progress progress(String task, InputFile input) {
    return noProgress ? Progress.none() : Progress.ofBytes(task, input.size(), input::read);
  }
}
