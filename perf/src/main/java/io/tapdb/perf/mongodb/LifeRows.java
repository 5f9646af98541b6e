// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.perf.mongodb.Life.Figure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * What an application feels of a set. All rows come from the same {@link Life lives}: a side's
 * first turn at any row reads its first life, and so on.
 */
final class LifeRows {
  private final Map<Side, List<Map<Figure, Sample>>> lives = new HashMap<>();
  private final Settings settings;
  private final Group group;

  private LifeRows(Settings settings) {
    this.settings = settings;
    group = new Group("life", 3, settings);
  }

  static Group group(Settings settings) {
    LifeRows rows = new LifeRows(settings);
    rows.time("p99 at 400 requests a second", Figure.P99);
    rows.time("p99.9 at 400 requests a second", Figure.P999);
    rows.time("CPU time of an idle member in a second", Figure.IDLE);
    Row before = rows.rate("before a step-down", Figure.BEFORE);
    OptionalDouble share = OptionalDouble.of(0.7);
    rows.rate("first seconds after a step-down", Figure.AFTER_STEP_DOWN).against(before, share);
    rows.rate("first seconds after SIGKILL", Figure.AFTER_KILL).against(before, share);
    rows.time("longest request in a rolling restart", Figure.LONGEST_IN_RESTART);
    return rows.group;
  }

  private void time(String work, Figure figure) {
    group.task(work, measure(figure));
  }

  private Row rate(String work, Figure figure) {
    return group.add(work, Row.Unit.PER_SECOND, settings.tasks(), measure(figure));
  }

  private Measure measure(Figure figure) {
    Map<Side, Integer> turns = new HashMap<>();
    return (side, seconds) -> {
      int turn = turns.merge(side, 1, Integer::sum);
      List<Map<Figure, Sample>> lived = lives.computeIfAbsent(side, unused -> new ArrayList<>());
      if (lived.size() < turn) {
        lived.add(Life.of(side, settings));
      }
      return lived.get(turn - 1).get(figure);
    };
  }
}
