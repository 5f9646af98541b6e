// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.distance;

import io.tapdb.harness.lab.Crossing;
import io.tapdb.harness.lab.Crossings;
import io.tapdb.harness.lab.Line;
import io.tapdb.harness.lab.Payload;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.bson.Document;

/**
 * Data that cross a line.
 *
 * @param isForBoth whether MongoDB can do this too
 */
record Row(Kind kind, String title, Line line, boolean isForBoth, Work work) {
  private static final int LARGE_BYTES = 15_000_000;
  private static final int LONG_DOCUMENT_BYTES = 4000;

  /** What a row is judged by. */
  enum Kind {
    /** Its time beside MongoDB's, and its bytes beside those that it needs. */
    NARROW,
    /** Its bytes beside MongoDB's. */
    BYTES,
    /** Its rate beside that of plain TCP. */
    LONG
  }

  interface Work {
    Crossing run(Crossings crossings) throws IOException;
  }

  String name() {
    return kind.name().toLowerCase(Locale.ROOT) + ": " + title;
  }

  /** The rows that mostly wait, with the slowest first. */
  static List<Row> waiting(double scale) {
    Payload photos = Payload.noise(scaled(2000, scale), 10_000);
    Payload small = Payload.noise(scaled(5000, scale), 1000);
    Payload large = Payload.noise(1, scaled(LARGE_BYTES, Math.min(1, scale)));
    Document impatient = new Document("electionTimeoutMillis", 2000);
    return List.of(
        narrow("initial sync of 20 MB, 1.5 Mbit/s", Line.of(1.5), it -> it.initialSync(photos)),
        narrow("5,000 documents of 1 KB, 80 ms, 2 % loss", new Line(0, 80, 0.02), writing(small)),
        new Row(
            Kind.NARROW,
            "a link, 15 MB at once, 8 Mbit/s",
            Line.of(8),
            false,
            it -> it.link(large)),
        narrow("a document of 15 MB, 8 Mbit/s", Line.of(8), writing(large)),
        bytes("orders", Payload.orders(scaled(10_000, scale))),
        bytes("log text", Payload.logText(scaled(2000, scale))),
        narrow(
            "a document of 15 MB, 40 Mbit/s, election timeout 2 s",
            Line.of(40),
            it -> it.replication(large, impatient)));
  }

  /** The rows that need the machine to themselves. */
  static List<Row> filling(Line line, long bytes) {
    Payload noise = noise(bytes);
    return List.of(
        new Row(Kind.LONG, "replication", line, true, it -> it.catchingUp(noise)),
        new Row(Kind.LONG, "initial sync", line, true, it -> it.initialSync(noise)),
        new Row(Kind.LONG, "standby", line, false, it -> it.standby(noise)),
        new Row(Kind.LONG, "backup", line, true, it -> it.backup(noise)));
  }

  static Payload noise(long bytes) {
    return Payload.noise((int) Math.max(1, bytes / LONG_DOCUMENT_BYTES), LONG_DOCUMENT_BYTES);
  }

  private static Row narrow(String title, Line line, Work work) {
    return new Row(Kind.NARROW, title, line, true, work);
  }

  private static Row bytes(String title, Payload payload) {
    return new Row(Kind.BYTES, title, Line.PERFECT, true, writing(payload));
  }

  private static Work writing(Payload payload) {
    return crossings -> crossings.replication(payload, new Document());
  }

  private static int scaled(int full, double scale) {
    return (int) Math.ceil(full * scale);
  }
}
