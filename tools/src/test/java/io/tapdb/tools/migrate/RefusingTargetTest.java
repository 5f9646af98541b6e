// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.server.RunningServer;
import io.tapdb.tools.backup.Tool;
import io.tapdb.tools.definitions.Selection;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.data.CopyWorkers;
import io.tapdb.tools.migrate.feed.ChangeSource;
import io.tapdb.tools.migrate.move.Mover;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.state.Copy;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Move;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: what the target refuses stops nothing else, is reported, and is repaired without a drop.
 */
@Tag("full")
class RefusingTargetTest {
  @AutoClose private static RunningServer origin;
  @AutoClose private static RunningServer target;
  @AutoClose private final Side from = new Side("--from", uri(origin));
  @AutoClose private final Side to = new Side("--to", uri(target));
  private String database;
  private Ledger ledger;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    origin = RunningServer.startSet(directory.resolve("new"));
    target = RunningServer.startSet(directory.resolve("old"), Map.of("enableTestCommands", "1"));
  }

  private static String uri(RunningServer server) {
    return "mongodb://127.0.0.1:" + server.port();
  }

  private Tool tool(String command) {
    return Tool.run(
        "migrate", command, "--ns", database, "--from", uri(origin), "--to", uri(target));
  }

  private void begin(String name, String commands) {
    database = name;
    write(commands);
    Move move =
        Move.begin(
            from.identity(),
            new Scope(new Selection(List.of(name))),
            false,
            1,
            from.now(),
            Set.of());
    Ledger.create(to, move, List.of());
    ledger = new Ledger(to, move.id());
    follow(false);
  }

  private void write(String commands) {
    commands
        .lines()
        .forEach(
            each -> from.write(each.contains("rename") ? "admin" : database, Json.parse(each)));
  }

  /** Catches up as a process that then ends. */
  private void follow(boolean isolates) {
    Route route = new Route(from, to, ledger.move().scope(), ChangeSource.of(from), warning -> {});
    try (Lease lease = new Lease(ledger, false);
        CopyWorkers workers = new CopyWorkers(Double.POSITIVE_INFINITY);
        Mover mover = new Mover(route, lease, workers, progress -> {})) {
      lease.take(Lease.Claim.RUN);
      if (isolates) {
        mover.isolateFailures();
      }
      mover.catchUp((collection, ids) -> {});
    }
  }

  private void refuse(String collection, String... commands) {
    Doc data =
        doc(
            "failCommands",
            List.of(commands),
            "namespace",
            database + "." + collection,
            "errorCode",
            2);
    to.admin(doc("configureFailPoint", "failCommand", "mode", "alwaysOn", "data", data));
  }

  private List<Doc> atTarget(String collection) {
    return to.all(database, doc("find", collection));
  }

  private void assertRepaired() {
    to.admin(doc("configureFailPoint", "failCommand", "mode", "off"));
    follow(true);
    assertThat(tool("status").code()).isZero();
    assertThat(tool("verify").out()).contains("no differences");
  }

  @Test
  void refusedDocumentsStallOneCollectionUntilItIsRepaired() {
    begin(
        "writes",
        """
        {insert: 'a', documents: [{_id: 1, u: 1}, {_id: 2, u: 2}, {_id: 99}]}
        {createIndexes: 'a', indexes: [{key: {u: 1}, name: 'u', unique: true}]}""");
    String key = ledger.copies().getFirst().targetKey();
    refuse("a", "insert", "update");
    write(
        """
        {update: 'a', updates: [{q: {_id: 1}, u: {$set: {u: 3}}}, {q: {_id: 2}, u: {$set: {u: 1}}}]}
        {insert: 'b', documents: [{}]}""");
    follow(true);
    assertThat(atTarget("b")).hasSize(1);
    Tool status = tool("status");
    assertThat(status.code()).isOne();
    assertThat(status.out()).contains("1 refusal", "writes.a lacks changes since");
    assertThat(tool("finish").code()).isOne();
    assertThat(atTarget("a")).hasSize(3);
    assertThat(tool("verify").out()).contains("writes.a: it does not follow");

    write("{delete: 'a', deletes: [{q: {_id: 99}, limit: 1}]}");
    assertRepaired();
    assertThat(ledger.copies()).extracting(Copy::targetKey).contains(key);
  }

  @Test
  void refusedDefinitionsStopNoDocuments() {
    begin("definitions", "{create: 'a'}");
    refuse("a", "createIndexes", "collMod");
    write(
        """
        {createIndexes: 'a', indexes: [{key: {x: 1}, name: 'x'}, {key: {y: 1}, name: 'y'}]}
        {collMod: 'a', validator: {x: 1}}
        {insert: 'a', documents: [{x: 1}]}""");
    follow(true);
    assertThat(atTarget("a")).hasSize(1);
    assertThat(tool("status").out()).contains("3 refusals", "--exclude 'definitions.a.$y'");
    write("{dropIndexes: 'a', index: 'y'}");
    assertRepaired();
  }

  @Test
  void aCollectionThatCannotBeRenamedKeepsItsData() {
    begin("names", "{insert: 'a', documents: [{_id: 1}]}");
    to.write(database, Json.parse("{insert: 'b', documents: [{}]}"));
    write(
        """
        {renameCollection: 'names.a', to: 'names.b'}
        {insert: 'a', documents: [{_id: 2}]}
        {insert: 'b', documents: [{_id: 3}]}
        {insert: 'c', documents: [{_id: 4}]}""");
    follow(true);
    Stream.of("a", "b", "c").forEach(each -> assertThat(atTarget(each)).hasSize(1));
    assertThat(tool("status").out()).contains("names.b lacks changes", "names.a is missing");
    to.write(database, doc("drop", "b"));
    assertRepaired();
  }

  @Test
  void aCappedCollectionWaitsForANewCopyAndATakeoverNamesIt() {
    begin("capped", "{create: 'a', capped: true, size: 4096}");
    write("{insert: 'a', documents: [{}]}");
    follow(true);
    refuse("a", "insert");
    write("{insert: 'a', documents: [{}]}");
    follow(true);
    assertThat(tool("finish").err()).contains("--recopy 'capped.a'");
    assertThat(Tool.fails(1, "migrate", "takeover", "--at", uri(target), "--ns", database))
        .contains("capped.a lacks changes since");
    assertThat(atTarget("a")).hasSize(1);
  }
}
