// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import io.tapdb.testkit.Eventually;
import io.tapdb.tools.migrate.state.Progress;
import io.tapdb.tools.migrate.verify.Difference;
import io.tapdb.tools.migrate.verify.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a verification succeeds under writes if the sides are equal, and in no other case. */
@Tag("release")
class VerdictTest {
  @AutoClose private static Deployment old;
  @AutoClose private static Deployment tapdb;

  @BeforeAll
  static void startBoth(@TempDir Path directory) throws IOException {
    old = new Deployment(Deployment.otherProduct(), directory.resolve("old"), false);
    tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), false);
    old.startSet(1);
    tapdb.startSet(1);
  }

  @BeforeEach
  void fill() {
    old.clear();
    tapdb.clear();
    old.run("{insert: 'items', documents: [{_id: 1}, {_id: 2}]}");
    old.run("{create: 's', timeseries: {timeField: 't', metaField: 'm'}}");
    old.run("{insert: 's', documents: [{t: {$date: 1}, m: 1}, {t: {$date: 1700000000000}, m: 2}]}");
  }

  /** The differences after the steps that {@code finish} takes in its pause. */
  private static List<String> inThePause(Verification verification) {
    verification.catchUp();
    verification.renew();
    verification.complete(any -> true, 2, documents -> {});
    return verification.differences().stream()
        .map(each -> each.kind() + " " + each.namespace())
        .toList();
  }

  @Test
  void whatNoChangeOfTheOriginLeadsToIsCounted() {
    try (SteppedMove move = new SteppedMove(old, tapdb)) {
      Verification verification = move.verified();
      assertThat(inThePause(verification)).isEmpty();

      tapdb.run("{insert: 'items', documents: [{_id: 3}]}");
      tapdb.run("{delete: 's', deletes: [{q: {m: 1}, limit: 0}]}");

      assertThat(inThePause(verification))
          .containsExactlyInAnyOrder("count shop.items", "count shop.s");
    }
  }

  @Test
  void anUpdateHasItsWholeTimeSeriesComparedAgain() {
    try (SteppedMove move = new SteppedMove(old, tapdb)) {
      Verification verification = move.verified();

      // as if the update had also changed a measurement outside of its slices
      old.run("{update: 's', updates: [{q: {m: 2}, u: {$set: {m: 3}}, multi: true}]}");
      tapdb.run("{update: 's', updates: [{q: {m: 1}, u: {$set: {m: 3}}, multi: true}]}");

      assertThat(inThePause(verification)).containsExactly("changed shop.s");
    }
  }

  @Test
  void whatOnlyOneSideHasIsNamed() {
    try (SteppedMove move = new SteppedMove(old, tapdb)) {
      Verification verification = move.verified();
      tapdb.run("{create: 'empty', $db: 'more'}");
      tapdb.run("{create: 'view', viewOn: 'items'}");
      old.run("{create: 'late'}");

      assertThat(verification.withOverlooked(Difference.ofDefinitions(move.route, false, Set.of())))
          .map(each -> each.kind() + " " + each.namespace())
          .containsExactlyInAnyOrder(
              "definition more.empty",
              "definition shop.view",
              "definition shop.late",
              "unknown shop.late");
    }
  }

  @Test
  void aCollectionThatAppearsLaterIsAPartOfFollowing() {
    try (SteppedMove move = new SteppedMove(old, tapdb)) {
      move.phases.clear();
      old.run("{aggregate: 'items', pipeline: [{$out: 'report'}], cursor: {}}");
      move.catchUp();

      assertThat(move.phases).containsOnly(Progress.Phase.FOLLOWING);
      Contents.assertEqual(old, tapdb);
    }
  }

  @Test
  void verifyAccountsForAllUnderWritesAndFailsIfItCannot()
      throws IOException, InterruptedException {
    Move move = new Move(old.uri(), tapdb.uri());
    AtomicBoolean writes = new AtomicBoolean(true);
    try (ToolProcess run = move.start("run")) {
      Move.awaitFollowing(run);
      CompletableFuture<Void> writer =
          CompletableFuture.runAsync(() -> write(writes), task -> new Thread(task).start());
      try {
        assertThat(Move.events(move.run("verify", 0), "collection"))
            .map(each -> each.get("ns") + " " + each.get("verdict"))
            .containsExactly("shop.items equal", "shop.s equal");

        Eventually.until("a planted field that stays", VerdictTest::plantsField);

        assertThat(Move.events(move.run("verify", 1), "collection").getFirst())
            .containsEntry("origin", 2)
            .containsEntry("target", 2)
            .doesNotContainEntry("verdict", "equal");
      } finally {
        writes.set(false);
        writer.join();
      }
    }
  }

  /**
   * The move reads a document and writes it whole, which loses a field that was set in between. One
   * that has survived such a write stays.
   */
  private static boolean plantsField() {
    tapdb.run(
        "{update: 'items', updates: [{q: {_id: 1, planted: null}, u: [{$set: {planted: '$n'}}]}]}");
    String survived = "{planted: {$exists: true}, $expr: {$gt: ['$n', '$planted']}}";
    return tapdb.run("{count: 'items', query: " + survived + "}").getNumber("n").intValue() == 1;
  }

  private static void write(AtomicBoolean goesOn) {
    for (long i = 0; goesOn.get(); i++) {
      old.run("{update: 'items', updates: [{q: {_id: 1}, u: {$inc: {n: 1}}}]}");
      old.run("{insert: 's', documents: [{t: {$date: " + (1_700_000_000_000L + i) + "}, m: 2}]}");
    }
  }
}
