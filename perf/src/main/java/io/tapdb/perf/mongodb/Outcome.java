// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.PairedRatio;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The samples of a row, by side and turn. */
record Outcome(Alternation costs, Alternation cpuTimes, Alternation p99s, List<String> notes) {
  /** Gives the sides their turns. */
  static Outcome of(Row row, List<Side> sides) throws IOException, InterruptedException {
    Outcome outcome =
        new Outcome(new Alternation(), new Alternation(), new Alternation(), new ArrayList<>());
    for (Side side : sides) {
      outcome.costs.with(
          side.name(),
          () -> {
            Sample sample = row.measure().turn(side, row.pace().seconds());
            outcome.cpuTimes.add(side.name(), sample.cpuSeconds());
            outcome.p99s.add(side.name(), sample.p99Seconds());
            if (!sample.note().isEmpty()) {
              outcome.notes.add(side.name() + ": " + sample.note());
            }
            return sample.cost();
          });
    }
    outcome.costs.run(row.pace().turns());
    return outcome;
  }

  /** Empty if the side did not take part. */
  Optional<Sample> median(String side) {
    return costs.has(side)
        ? Optional.of(new Sample(costs.median(side), cpuTimes.median(side), p99s.median(side)))
        : Optional.empty();
  }

  /** TapDB's as a multiple of MongoDB's, if both took part. */
  Optional<PairedRatio> speed() {
    return costs.has(Side.OURS) && costs.has(Side.THEIRS)
        ? Optional.of(costs.ratio(Side.THEIRS, Side.OURS))
        : Optional.empty();
  }
}
