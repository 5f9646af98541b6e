// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.server.RunningServer;
import io.tapdb.tools.backup.Tool;
import io.tapdb.tools.definitions.Selection;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.data.CopyWorkers;
import io.tapdb.tools.migrate.feed.ChangeSource;
import io.tapdb.tools.migrate.move.Mover;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Move;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: what is no part of a move of a whole cluster is named, and stays as it was. */
@Tag("release")
class UnmovedTest {
  @AutoClose private RunningServer origin;
  @AutoClose private RunningServer target;
  @AutoClose private Side from;
  @AutoClose private Side to;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    origin = RunningServer.startSet(directory.resolve("old"));
    target = RunningServer.startSet(directory.resolve("new"));
    from = new Side("--from", uri(origin));
    to = new Side("--to", uri(target));
  }

  private static String uri(RunningServer server) {
    return "mongodb://127.0.0.1:" + server.port();
  }

  private Object[] line(String words) {
    String line = "migrate " + words + " --from " + uri(origin) + " --to " + uri(target);
    return Stream.of(line.split(" ", -1)).toArray();
  }

  /** Copies everything, and notes nothing of the target's databases, as version 0.7.0. */
  private void copy() {
    Scope scope = new Scope(Selection.ALL);
    Move move = Move.begin(from.identity(), scope, false, 1, from.now(), Set.of());
    Ledger.create(to, move, List.of());
    Route route = new Route(from, to, scope, ChangeSource.of(from), warning -> {});
    try (Lease lease = new Lease(new Ledger(to, move.id()), false);
        CopyWorkers workers = new CopyWorkers(Double.POSITIVE_INFINITY);
        Mover mover = new Mover(route, lease, workers, progress -> {})) {
      lease.take(Lease.Claim.RUN);
      mover.catchUp((collection, ids) -> {});
    }
  }

  private static void insert(Side side, String database, String collection) {
    side.write(database, doc("insert", collection, "documents", List.of(doc("_id", 1))));
  }

  @Test
  void onlyDatabasesThatTheTargetHadBeforeAreNoDifference() {
    Stream.of("shop", "gone", "left").forEach(database -> insert(from, database, "a"));
    Stream.of("before", "shared").forEach(database -> insert(to, database, "b"));
    from.write("shop", doc("create", "log", "capped", true, "size", 4096, "max", 9));
    copy();
    // version 0.7.0 has not raised the caps either
    to.write("shop", doc("collMod", "log", "cappedSize", 4096, "cappedMax", 9));
    from.write("gone", doc("dropDatabase", 1));
    assertThat(Tool.run(line("verify")).out())
        .contains("gone.a: it is only at the target", "began: before, shared", "1 difference");

    insert(to, "shop", "stray");
    assertThat(Tool.run(line("finish --exclude left")).out())
        .contains("Left out by --exclude: left", "began: before, shared", "1 difference");

    to.write("shop", doc("drop", "stray"));
    insert(to, "later", "b");
    insert(from, "shared", "a");
    assertThat(Tool.run(line("finish")).out())
        .contains("later.b: it is only", "shared.b: it is only", "2 differences");

    Stream.of("later", "shared").forEach(database -> to.write(database, doc("drop", "b")));
    assertThat(Tool.ok(line("finish"))).anyMatch(each -> each.endsWith("began: before"));
    assertThat(Tool.ok(line("verify"))).anyMatch(each -> each.endsWith("began: before"));
  }

  @Test
  void aTakeoverFailsIfItsNamesMissTheMoveThatGoesOn() {
    insert(from, "shop", "a");
    copy();

    assertThat(Tool.fails(1, "migrate", "takeover", "--at", uri(target), "--ns", "shop"))
        .contains("goes on", "without --ns");
    Tool.ok("migrate", "takeover", "--at", uri(target));
  }
}
