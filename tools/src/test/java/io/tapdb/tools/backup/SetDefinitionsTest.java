// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static io.tapdb.tools.backup.Nodes.host;
import static io.tapdb.tools.backup.Nodes.ok;
import static io.tapdb.tools.backup.Nodes.uri;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The definitions that only a set has: configuration, cluster parameters, concerns, switches. */
@Tag("release")
class SetDefinitionsTest {
  private static final String NOTHING = "Nothing to change";

  @TempDir static Path data;
  private static RunningServer set;
  private static RawClient client;

  @TempDir Path dir;

  @BeforeAll
  static void start() throws IOException {
    set = RunningServer.startSet(data);
    client = set.client();
    admin("{setParameter: 1, clusterReplicationSlaveNum: 1}");
  }

  @BeforeEach
  void save() {
    admin("{setClusterReplication: 'shop', enabled: true}");
    admin(
        "{setClusterParameter: {changeStreamOptions: {preAndPostImages: {expireAfterSeconds: 3600}}}}");
    admin(
        "{setDefaultRWConcern: 1, defaultReadConcern: {level: 'majority'}, defaultWriteConcern: {w: 1, wtimeout: 54321}}");
    Tool.ok("backup", uri(set), "--dir", dir, "--definitions");
  }

  @AfterAll
  static void stop() throws IOException {
    client.close();
    set.close();
  }

  private static Doc admin(String command) {
    return ok(client, "admin", command);
  }

  private static Doc config() {
    return admin("{replSetGetConfig: 1}").get("config").doc();
  }

  private Path file(String name) {
    return dir.resolve("definitions").resolve(name + ".json");
  }

  private void edit(String name, String before, String after) throws IOException {
    String text = Files.readString(file(name));
    assertThat(text).contains(before);
    Files.writeString(file(name), text.replace(before, after));
  }

  private List<String> apply(RunningServer to, String... options) {
    Stream<Object> line = Stream.of("restore", uri(to), "--dir", dir, "--definitions");
    return Tool.ok(Stream.concat(line, Stream.of(options)).toArray());
  }

  /** The content of the files that a set gives now, but for its configuration. */
  private String saved(RunningServer from) throws IOException {
    Path again = dir.resolve("again");
    Tool.ok("backup", uri(from), "--dir", again, "--definitions");
    return Files.readString(again.resolve("definitions/parameters.json"))
        + Files.readString(again.resolve("definitions/replication.json"));
  }

  @Test
  void editedSettingsAreShownAndAppliedOnce() throws IOException {
    assertThat(apply(set)).containsExactly(NOTHING);
    assertThat(file("set")).content().contains(host(set)).doesNotContain("replicaSetId", "\"term");
    Doc config = config();
    String before = saved(set);
    edit("set", "\"chainingAllowed\": true", "\"chainingAllowed\": false");
    edit("set", "\"priority\": 1", "\"priority\": 2");
    edit("replication", "\"shop\": true", "\"shop\": false, \"db1\": true, \"db2\": false");
    edit("parameters", "\"expireAfterSeconds\": 3600", "\"expireAfterSeconds\": 7200");
    edit("parameters", "\"level\": \"majority\"", "\"level\": \"local\"");
    edit("parameters", "54321", "65432");

    List<String> shown = apply(set, "--dry-run");
    assertThat(String.join("\n", shown))
        .contains("chainingAllowed true -> false", host(set) + " priority 1")
        .contains("change shop true -> false", "change db1 none -> true")
        .contains("changeStreamOptions", "defaultReadConcern", "defaultWriteConcern")
        .endsWith("Would make 6 changes");
    assertThat(config().toString()).isEqualTo(config.toString());
    assertThat(saved(set)).isEqualTo(before);

    assertThat(apply(set)).containsAll(shown.subList(0, 6)).endsWith("Made 6 changes");
    assertThat(apply(set)).containsExactly(NOTHING);
    assertThat(Numbers.toLong(config().get("version")))
        .isEqualTo(Numbers.toLong(config.get("version")) + 1);
    assertThat(config().toString()).contains("\"chainingAllowed\": false", "\"priority\": 2");
    assertThat(admin("{getClusterParameter: '*'}").toString())
        .contains("\"expireAfterSeconds\": 7200");
    assertThat(admin("{getDefaultRWConcern: 1}").toString())
        .contains("\"local\"", "\"wtimeout\": 65432");
    assertThat(saved(set)).contains("\"db1\": true").doesNotContain("\"shop\": true");
  }

  @Test
  void aNewSetGetsEverythingButTheMembers() throws IOException {
    try (RunningServer other = RunningServer.startSet(dir.resolve("other"))) {
      String left = "set: " + host(set) + " is not a member; rs.add adds it";

      assertThat(apply(other)).contains(left, "replication: change shop none -> true");

      assertThat(apply(other)).containsExactly(left, NOTHING);
      assertThat(saved(other)).contains("\"shop\": true", "54321", "\"expireAfterSeconds\": 3600");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{concerns: {defaultWriteConcern: {w: 'majority'}}}",
        "{concerns: {defaultWriteConcern: {wtimeout: 60000, j: true, w: 1}}}",
        "{concerns: {defaultReadConcern: {}}}",
        "{cluster: {changeStreamOptions: {preAndPostImages: {expireAfterSeconds: 'off'}}}}"
      })
  void parametersWrittenByHandAreAppliedOnce(String content) throws IOException {
    Files.writeString(file("parameters"), content);

    assertThat(apply(set)).endsWith("Made 1 change");
    assertThat(apply(set)).containsExactly(NOTHING);
  }

  @Test
  void defaultsThatTheSetDoesNotShowAreNoChange() throws IOException {
    String member = "{host: '" + host(set) + "', spare: false}";
    Files.writeString(file("set"), "{members: [" + member + "], settings: {replicas: 0}}");

    assertThat(apply(set)).containsExactly(NOTHING);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          set        | {settings: {chainingAlowed: false}}       | chainingAlowed
          set        | {settings: {electionTimeoutMillis: -1}}   | electionTimeoutMillis
          parameters | {concerns: {defaultWriteConcern: {x: 1}}} | write concern field: x
          parameters | {concerns: {defaultWriteConcern: {}}}     | cannot be unset
          set        | {setings: {chainingAllowed: false}}       | setings" is none of
          parameters | {member: {ttlMonitorSleepSecs: 5}}        | member" is none of
          parameters | {members: {ttlMonitorSleepSecs: -5}}      | ttlMonitorSleepSecs
          parameters | {cluster: {changeStreamOptions: {}}}      | must be a positive number
          parameters | {concerns: {defaultReadConcern: {level: 1}}} | defaultReadConcern cannot be
          replication | {databases: {shop: 0}}                   | must be true or false
          jobs       | {job: []}                                 | job" is none of
          """)
  void aWrongSettingIsFoundBeforeAnythingIsChanged(String name, String content, String cause)
      throws IOException {
    client.ok("{create: 'c'}");
    Tool.ok("backup", uri(set), "--dir", dir, "--definitions");
    client.ok("{drop: 'c'}");
    Files.writeString(file(name), content);

    assertThat(Tool.fails(1, "restore", uri(set), "--dir", dir, "--definitions")).contains(cause);
    assertThat(RawClient.batch(client.ok("{listCollections: 1}"))).isEmpty();
    assertThat(Tool.fails(1, "restore", uri(set), "--dir", dir, "--definitions", "--dry-run"))
        .contains(cause);
  }
}
