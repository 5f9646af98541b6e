// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.io.PrintWriter;
import java.util.function.Predicate;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/**
 * Prints one document per line, as canonical Extended JSON, which preserves all types. Stops when
 * the reader has closed the output.
 */
final class DocumentPrinter implements Predicate<Doc> {
  private static final JsonWriterSettings CANONICAL =
      JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();

  private static final long CHECK_EVERY = 1000;

  private final PrintWriter out;
  private long printed;

  DocumentPrinter(PrintWriter out) {
    this.out = out;
  }

  @Override
  public boolean test(Doc document) {
    out.println(Json.toBsonDocument(document).toJson(CANONICAL));
    return ++printed % CHECK_EVERY != 0 || !out.checkError();
  }
}
