// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.io.IOException;
import java.util.List;

/** Servers that have just started. Each turn has new ones, and nothing else runs beside them. */
final class YoungRows {
  private YoungRows() {}

  static Group node(Settings settings) {
    Group group = new Group("new node", 1, settings);
    Table table = Documents.table(settings.scaled(100_000));
    group.add(
        "resident memory, idle", Row.Unit.MEGABYTES, settings.young(), closing(YoungRows::idle));
    group.task("first load of 1 KB documents", closing((side, seconds) -> side.recreate(table)));
    return group;
  }

  static Group set(Settings settings) {
    Group group = new Group("new set", 3, settings);
    group.task("start until healthy", closing((side, seconds) -> Meter.time(side, side::start)));
    for (int threads : List.of(1, 16)) {
      Measure inserts = Measure.repeating(Documents.INSERTS, threads, Documents.INSERT);
      Measure first =
          (side, seconds) -> {
            side.start();
            Documents.INSERTS.create(side);
            return inserts.turn(side, seconds);
          };
      group
          .add(
              "first majority inserts, " + Lines.threads(threads),
              Row.Unit.PER_SECOND,
              settings.young(),
              closing(first))
          .withP99Goal();
    }
    return group;
  }

  private static Sample idle(Side side, double seconds) throws IOException, InterruptedException {
    side.start();
    Thread.sleep(Math.round(seconds * 1000));
    return Meter.memory(side);
  }

  private static Measure closing(Measure measure) {
    return (side, seconds) -> {
      try (side) {
        return measure.turn(side, seconds);
      }
    };
  }
}
