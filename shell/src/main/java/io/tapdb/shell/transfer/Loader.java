// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.driver.TapCollection;
import io.tapdb.shell.transfer.DocumentSource.Entry;
import java.io.IOException;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicLong;
import org.bson.BsonDocument;

/** Fills a collection like {@code tapdb import}, for other tools. */
public final class Loader {
  private static final int ROUGH_BYTES = 256;

  private Loader() {}

  /**
   * Imports a file.
   *
   * @return number of imported documents; rejected lines are reported on standard error
   */
  public static long file(TapCollection<BsonDocument> target, String name)
      throws IOException, InterruptedException {
    try (InputFile input = InputFile.open(name)) {
      FileType type = FileType.ofName(name);
      DocumentSource source =
          type.open(input, null, new TableOptions(), null, Progress::none, System.err::println);
      try (Progress progress = Progress.ofBytes("import", input.size(), input::read)) {
        return importer(target, type).run(source, progress::update);
      }
    }
  }

  /**
   * Imports documents that are generated on demand.
   *
   * @param count number of documents
   * @return number of imported documents
   */
  public static long documents(
      TapCollection<BsonDocument> target, Iterator<BsonDocument> documents, long count)
      throws IOException, InterruptedException {
    AtomicLong taken = new AtomicLong();
    DocumentSource source =
        () ->
            documents.hasNext()
                ? Entry.of(taken.incrementAndGet(), documents.next(), ROUGH_BYTES)
                : null;
    try (Progress progress = Progress.ofDocuments("load", count, taken::get)) {
      return importer(target, FileType.BSON).run(source, loaded -> progress.update());
    }
  }

  private static Importer importer(TapCollection<BsonDocument> target, FileType type) {
    return new Importer(
        target, Importer.Mode.INSERT, false, new Rejections(System.err, type.unit()));
  }
}
