// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The work of many requests of one shape that meet a cached plan. The costliest teach the shape,
 * which is the order in which a plan is most likely to stick.
 *
 * @param work of the others, with their planning
 * @param least what they examine if each begins with a trial, without that trial
 * @param plans how many compete
 */
record LongRun(int requests, long work, long least, int plans) {
  static final String STICKS = "a plan sticks";
  static final int REQUESTS = 64;

  private static final int TEACHING = 8;
  private static final int FACTOR_PER_PLAN = 4;
  private static final int SLACK_PER_PLAN = 16;

  private record Alone(BsonDocument request, long work) {}

  static LongRun of(List<BsonDocument> requests, ProfiledServer server) {
    List<Alone> all = new ArrayList<>();
    for (BsonDocument request : requests) {
      server.forgetPlans();
      all.add(new Alone(request, server.measure(request).cost().examined()));
    }
    server.forgetPlans();
    List<Alone> costliest =
        all.stream()
            .sorted(Comparator.comparingLong(Alone::work).reversed())
            .limit(TEACHING)
            .toList();
    for (Alone each : costliest) {
      server.run(each.request);
      all.remove(each);
    }
    long work = 0;
    for (Alone each : all) {
      work += server.measure(each.request).cost().withPlanning().examined();
    }
    server.forgetPlans();
    BsonDocument explain =
        new BsonDocument("explain", costliest.getFirst().request)
            .append("verbosity", new BsonString("queryPlanner"));
    int plans = 1 + rivalsIn(server.run(explain));
    // a long run would not notice the requests that have taught it, but this one pays for them
    long least = all.stream().mapToLong(Alone::work).sum() + costliest.getFirst().work;
    return new LongRun(all.size(), work, least, plans);
  }

  private static int rivalsIn(BsonValue explained) {
    if (explained.isArray()) {
      return explained.asArray().stream().mapToInt(LongRun::rivalsIn).max().orElse(0);
    }
    if (!explained.isDocument()) {
      return 0;
    }
    BsonDocument part = explained.asDocument();
    return part.containsKey("rejectedPlans")
        ? part.getArray("rejectedPlans").size()
        : part.values().stream().mapToInt(LongRun::rivalsIn).max().orElse(0);
  }

  /** The branches of an {@code $or} and the lookups of a join have rivals that no explain shows. */
  boolean sticks() {
    return work > Math.max(2, plans) * (FACTOR_PER_PLAN * least + (long) SLACK_PER_PLAN * requests);
  }
}
