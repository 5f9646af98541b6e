// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapDatabase;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.codecs.BsonDocumentCodec;
import picocli.CommandLine.Option;

/** The options of an import into a time series collection. */
final class SeriesOptions {
  @Option(
      names = "--time-field",
      paramLabel = "NAME",
      description = "creates a time series collection, and reads this field as a date")
  private String timeField;

  @Option(
      names = "--meta-field",
      paramLabel = "NAME",
      description = "the field that names the series")
  private String metaField;

  @Option(
      names = "--granularity",
      paramLabel = "seconds|minutes|hours",
      description = "the usual time between the measurements of a series")
  private String granularity;

  /** Refuses what would fail only after {@code --drop} has dropped the collection. */
  void check() {
    if (timeField == null && (metaField != null || granularity != null)) {
      throw new IllegalArgumentException("--meta-field and --granularity need --time-field");
    }
    if (granularity != null && !List.of("seconds", "minutes", "hours").contains(granularity)) {
      throw new IllegalArgumentException(
          "--granularity must be seconds, minutes or hours, not '" + granularity + "'");
    }
    boolean areNames =
        Stream.of(timeField, metaField)
            .allMatch(name -> name == null || name.matches("[^$.][^.]*"));
    if (!areNames || (metaField != null && List.of("_id", timeField).contains(metaField))) {
      throw new IllegalArgumentException(
          "--time-field and --meta-field must name two top-level fields, the latter not _id");
    }
  }

  /** Creates the collection if that is asked for; one with these fields is used as it is. */
  void create(TapDatabase database, String name) {
    if (timeField == null) {
      return;
    }
    Document series =
        new Document("timeField", timeField)
            .append("metaField", metaField)
            .append("granularity", granularity);
    try {
      database.createCollection(name, new Document("timeseries", series));
    } catch (TapCommandException refused) {
      if (!exists(database, name, series)) {
        throw refused;
      }
    }
  }

  private static boolean exists(TapDatabase database, String name, Document series) {
    Document filter = new Document("name", name);
    series.forEach(
        (option, value) -> {
          if (value != null) {
            filter.append("options.timeseries." + option, value);
          }
        });
    return !database
        .runCommand(
            new Document("listCollections", 1).append("filter", filter), new BsonDocumentCodec())
        .getDocument("cursor")
        .getArray("firstBatch")
        .isEmpty();
  }

  /** The field that is read as a date, or null. */
  String timeField() {
    return timeField;
  }

  /** The documents with dates in their time field, if there is one. */
  DocumentSource dated(DocumentSource source) {
    return timeField == null ? source : new DatedSource(source, timeField);
  }
}
