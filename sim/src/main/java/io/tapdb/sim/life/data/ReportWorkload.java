// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.data;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.document.bson.Doc;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.Reply;
import java.util.stream.IntStream;

/**
 * A dashboard on a collection that keeps changing. A member sums it, soon from columns, and in the
 * same snapshot returns its documents, which must have that sum.
 */
final class ReportWorkload extends CollectionWorkload {
  private static final int SALES = 12;

  /** A member makes columns for the second report, and reads them for the third. */
  private static final int REPORTS_IN_A_ROW = 3;

  private static final long MAX_THINK_MILLIS = 3000;

  ReportWorkload(Deployment deployment) {
    super(deployment, "sales", Feature.CURSORS, Guarantee.CONSISTENCY);
    addLoop(40_000, done -> watch(anyHost(), REPORTS_IN_A_ROW, done));
  }

  @Override
  public void setUp() {
    populate(IntStream.range(0, SALES).mapToObj(id -> json("{_id: %d, amount: %d}", id, id)));
  }

  private void watch(String host, int reports, Runnable done) {
    Runnable again =
        () ->
            deployment.later(
                random.nextLong(MAX_THINK_MILLIS), () -> watch(host, reports - 1, done));
    Doc report =
        json(
            "{aggregate: '%s', pipeline: [{$group: {_id: null, sum: {$sum: '$amount'}}},"
                + " {$lookup: {from: '%s', pipeline: [], as: 'sales'}}], cursor: {},"
                + " readConcern: {level: 'snapshot'}, maxTimeMS: 3000, %s}",
            collection, collection, ANY_MEMBER);
    client.send(
        host,
        DATABASE,
        report,
        ifOk(
            done,
            reply -> {
              reply.batch().forEach(result -> requireSum(host, result));
              if (reports == 1) {
                done.run();
              } else {
                client.send(DATABASE, change(), any -> again.run());
              }
            }));
  }

  private Doc change() {
    return json(
        "{update: '%s', updates: [{q: {_id: %d}, u: {$inc: {amount: %d}}}], %s}",
        collection,
        random.nextInt(SALES),
        random.nextInt(1, 1000),
        random.nextBoolean() ? MAJORITY : W1);
  }

  private void requireSum(String host, Doc result) {
    int sum =
        result.get("sales").doc().documents().stream()
            .mapToInt(sale -> sale.get("amount").int32())
            .sum();
    if (sum != result.get("sum").int32()) {
      fail("a report of " + host + " differs from its documents: " + result);
    }
  }

  @Override
  void verifyQuiescent(Reply latest) {
    if (latest.batch().size() != SALES) {
      fail("there are " + latest.batch().size() + " sales");
    }
  }
}
