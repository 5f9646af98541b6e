// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a support report has what a bug report needs, and no document or secret. Method: every
 * secret, field and value on a real member contains a marked word or number, which the file must
 * lack. The set's other member is down.
 */
@Tag("release")
class SupportReportTest {
  private static final String NUMBER = "918273645546372819";
  private static final String DOWN = "127.0.0.1:1";

  @TempDir private static Path directory;
  private static TestNode node;
  private static TapClient root;

  @BeforeAll
  static void start() throws Exception {
    ToolRun.silence();
    Path key = Files.writeString(directory.resolve("key"), "plantedKeyOfTheMembers");
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    node =
        TestNode.start(
            directory,
            "--replSet=rs0",
            "--keyFile=" + key,
            "--slowms=-1",
            "--setParameter=profileFilter={\"command.planted\": {\"$ne\": " + NUMBER + "}}",
            "--setParameter=clusterReplicationExecutionUsername=plantedReader",
            "--setParameter=clusterReplicationExecutionPassword=plantedOfLinks");
    try (TapClient local = node.client("admin")) {
      String members = "{_id: 0, host: '" + node.host() + "'}";
      run(local, "admin", "{replSetInitiate: {_id: 'rs0', members: [" + members + "]}}");
      Eventually.until(() -> run(local, "admin", "{hello: 1}").getBoolean("isWritablePrimary"));
      run(local, "admin", "{createUser: 'root', pwd: 'plantedOfRoot', roles: ['root']}");
    }
    root = TapClient.connect(uri("root:plantedOfRoot"));
    run(root, "admin", "{createUser: 'few', pwd: 'plantedOfFew', roles: []}");
    // before a member is down, which would keep the feature level from rising
    plant();
    run(
        root,
        "admin",
        """
        {replSetReconfig: {_id: 'rs0', version: 2, members: [{_id: 0, host: '%s'},
          {_id: 1, host: '%s', votes: 0, priority: 0, hidden: true}]}}
        """
            .formatted(node.host(), DOWN));
  }

  @AfterAll
  static void stop() throws InterruptedException {
    node.kill();
    root.close();
  }

  private static String uri(String login) {
    return "tapdb://" + login + "@" + node.host() + "/admin?directConnection=true";
  }

  private static Document run(TapClient client, String database, String command) {
    return client.database(database).runCommand(Document.parse(command.replace("#", NUMBER)));
  }

  private static void refused(String command) {
    assertThatThrownBy(() -> run(root, "shop", command)).isInstanceOf(TapCommandException.class);
  }

  private static void plant() {
    run(root, "shop", "{create: 'c', validator: {plantedRule: #}, validationAction: 'warn'}");
    String insert = "{insert: 'c', documents: [{_id: #, plantedField: 'plantedValue'}]}";
    run(root, "shop", insert);
    assertThat(run(root, "shop", insert)).containsKey("writeErrors");
    run(root, "shop", "{find: 'c', filter: {plantedField: #}, comment: 'plantedComment'}");
    refused("{aggregate: 'c', pipeline: [{$set: {a: {$toInt: '$plantedField'}}}], cursor: {}}");
    refused("{create: 'far', mirror: 'tapdb://u:plantedInUri@" + DOWN + "/shop.c'}");
    // a link that stops at a document
    run(root, "shop", "{create: 'copy', sources: ['c']}");
    run(root, "shop", "{createIndexes: 'copy', indexes: [{key: {u: 1}, name: 'u', unique: true}]}");
    run(root, "shop", "{insert: 'c', documents: [{u: 'plantedTwice'}, {u: 'plantedTwice'}]}");
    Eventually.until(() -> run(root, "admin", "{replSetHealth: 1}").toJson().contains("linkStop"));
  }

  /** Starts a write that waits for the member that is down. */
  private static CompletableFuture<Document> startOperation() {
    String write = "{insert: 'e', documents: [{}], comment: 'plantedWait', writeConcern: {w: 2}}";
    CompletableFuture<Document> running =
        CompletableFuture.supplyAsync(() -> run(root, "shop", write));
    Eventually.until(() -> run(root, "admin", "{currentOp: 1}").toJson().contains("plantedWait"));
    return running;
  }

  private static String report(String login, int code) throws IOException {
    Path file = directory.resolve("support.json");
    ToolRun run = ToolRun.of("report", uri(login), "--support", file.toString());
    assertThat(run.code()).as(run.err()).isEqualTo(code);
    assertThat(run.err()).contains("the report lacks").doesNotContain("plantedOf");
    String text = Files.readString(file);
    assertThat(text).doesNotContainIgnoringCase("planted").doesNotContain(NUMBER);
    return text;
  }

  @Test
  void itHasTheStateOfTheSetAndNothingThatWasPlanted() throws IOException {
    CompletableFuture<Document> running = startOperation();
    assertThat(run(root, "admin", "{getLog: 'global'}").toJson())
        .contains("plantedField", "plantedValue", "plantedComment", NUMBER);

    String text = report("root:plantedOfRoot", 0);

    assertThat(running).isNotDone();
    assertThat(Document.parse(text).getList("missing", String.class))
        .containsExactly(DOWN + ": no answer");
    assertThat(text)
        .contains("\"tapdbVersion\": \"", "\"replSetName\": \"rs0\"", "\"syncdelay\": ")
        .contains("\"stateStr\": \"PRIMARY\"", "\"hidden\": true", "\"linkStopped\"")
        .contains("Slow query", "\"ns\": \"shop.c\"", "Election won", "\"opcounters\": {");
  }

  @Test
  void aUserWithoutRolesGetsTheVersionAndAListOfWhatIsMissing() throws IOException {
    assertThat(report("few:plantedOfFew", 0))
        .contains("\"tapdbVersion\": \"", node.host() + ", getLog: Unauthorized");
  }

  @Test
  void aRefusedLoginIsAFailure() throws IOException {
    assertThat(report("root:plantedOfNobody", 2)).contains(node.host() + ": AuthenticationFailed");
  }
}
