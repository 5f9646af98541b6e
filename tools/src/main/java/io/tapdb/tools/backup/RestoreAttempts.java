// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.RestorePlan;
import io.tapdb.backup.client.RestorePlanner;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.history.SpanReport;
import io.tapdb.tools.definitions.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the attempts of a restore, and says where their plans differ from what one would expect. */
final class RestoreAttempts {
  /** A follower that runs has stored a later moment than this. */
  private static final long STALE_MILLIS = Duration.ofMinutes(15).toMillis();

  private final RestorePlanner planner;
  private final Terminal terminal;
  private final Set<String> said = new HashSet<>();
  private Doc targetStatus = Doc.EMPTY;

  RestoreAttempts(RestorePlanner planner, Terminal terminal) {
    this.planner = planner;
    this.terminal = terminal;
  }

  /** The set that is restored into may be the source, which knows how far its backups went. */
  RestoreAttempts asking(Endpoint target) {
    try {
      targetStatus = target.run("admin", Json.parse("{serverStatus: 1, none: 1, backups: 1}"));
    } catch (TapdbException refused) {
      // a restore does not need that right
    }
    return this;
  }

  void run(RestorePlanner.Attempt attempt) throws IOException {
    planner.run(
        plan -> {
          plan.passedOver()
              .forEach(why -> warn(why + "; an older backup and the oplog serve instead"));
          plan.doubts().forEach(this::warn);
          if (planner.wantsNewest()) {
            compare(plan);
          }
          attempt.restore(plan);
        });
  }

  /** Files that are gone from the end of the oplog leave no trace in the directory. */
  private void compare(RestorePlan plan) {

    long reported = reportedEnd(plan.directory().address());

    if (reported > plan.millis()) {
      warn(
          newest(plan)
              + ", but the set was told that this place restores "
              + HumanReadable.time(reported));
    } else {
      staleness(plan).ifPresent(this::warn);
    }
  }

  /** The warning for a newest moment that is not recent. */
  static Optional<String> staleness(RestorePlan plan) {
    long age = System.currentTimeMillis() - plan.millis();
    return age > STALE_MILLIS
        ? Optional.of(
            newest(plan) + ", " + Timeline.duration(age) + " ago; later writes are not restored")
        : Optional.empty();
  }

  private static String newest(RestorePlan plan) {
    return "the newest moment that was found is " + HumanReadable.time(plan.millis());
  }

  private long reportedEnd(String place) {
    Value backups = targetStatus.get("backups");
    Value places = backups.isDocument() ? backups.doc().get("places") : Value.MISSING;
    return (places.isArray() ? places.doc().documents() : List.<Doc>of())
        .stream()
            .map(SpanReport::read)
            .filter(each -> each.place().equals(place))
            .mapToLong(SpanReport::endMillis)
            .max()
            .orElse(0);
  }

  private void warn(String line) {
    if (said.add(line)) {
      terminal.warn(line);
    }
  }
}
