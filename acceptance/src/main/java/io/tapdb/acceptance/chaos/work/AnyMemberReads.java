// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapFind;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.driver.TapReadPreference;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.bson.Document;
import org.bson.conversions.Bson;

/** Reads with a random read preference, so that any member may answer them. */
public final class AnyMemberReads {
  private static final List<TapReadPreference> PREFERENCES =
      List.of(
          TapReadPreference.PRIMARY,
          TapReadPreference.PRIMARY_PREFERRED,
          TapReadPreference.SECONDARY_PREFERRED,
          TapReadPreference.NEAREST);
  private static final long MAX_SECONDS = 5;

  private AnyMemberReads() {}

  static TapFind<Document> find(
      TapCollection<Document> in, TapReadConcern concern, Bson filter, RandomGenerator random) {
    return in.withReadConcern(concern)
        .withReadPreference(preference(random))
        .find(filter)
        .maxTime(MAX_SECONDS, TimeUnit.SECONDS);
  }

  /** A random read preference. */
  public static TapReadPreference preference(RandomGenerator random) {
    return PREFERENCES.get(random.nextInt(PREFERENCES.size()));
  }
}
