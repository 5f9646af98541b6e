// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import io.tapdb.harness.set.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A collection of each kind that deletes by age. */
final class Expiring {
  /** What {@link #ages} gives as long as they expire. */
  static final List<String> AGES = List.of("86400", "7200", "3600");

  private static final Pattern AGE = Pattern.compile("\"expireAfterSeconds\": (\\d+)");

  private Expiring() {}

  static void create(Deployment deployment) {
    Stream.of(
            "{createIndexes: 'visits', indexes: [{name: 'at', key: {at: 1}, expireAfterSeconds: 86400}]}",
            "{insert: 'visits', documents: [{_id: 1}]}",
            "{create: 'events', clusteredIndex: {key: {_id: 1}, unique: true}, expireAfterSeconds: 7200}",
            "{create: 'heat', timeseries: {timeField: 'at'}, expireAfterSeconds: 3600}")
        .forEach(deployment::run);
  }

  /** The seconds that each of them has now, or "none". */
  static List<String> ages(Deployment deployment) {
    return Stream.of(
            "{listIndexes: 'visits'}",
            "{listCollections: 1, filter: {name: 'events'}}",
            "{listCollections: 1, filter: {name: 'heat'}}")
        .map(listing -> AGE.matcher(deployment.run(listing).toJson()))
        .map(age -> age.find() ? age.group(1) : "none")
        .toList();
  }

  /** Inserts an old document, and waits until it is deleted. */
  static void awaitExpiry(Deployment deployment) {
    deployment.run("{insert: 'visits', documents: [{at: {$date: '2020-01-01T00:00:00Z'}}]}");
    String count = "{count: 'visits', query: {at: {$exists: true}}}";
    TestCluster.await(
        "expiry",
        Duration.ofMinutes(2),
        () -> deployment.run(count).getNumber("n").intValue() == 0);
  }
}
