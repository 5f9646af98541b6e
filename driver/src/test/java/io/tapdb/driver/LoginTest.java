// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.fake.FakeLogins;
import io.tapdb.driver.fake.FakeServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Logins of streams, against a server that can misbehave. */
class LoginTest {
  private final FakeServer server = FakeServer.start();
  private final FakeLogins logins = new FakeLogins(server, "pencil");

  @AfterEach
  void stop() {
    server.close();
  }

  private TapClient connect(String password, String options) {
    return TapClient.connect(TapUri.parse(server.uri(options)).withCredentials("ann", password));
  }

  private static long count(TapClient client) {
    return client.database().collection("c").estimatedDocumentCount();
  }

  private static List<CompletableFuture<Long>> manyCounts(TapClient client) {
    return Stream.generate(() -> client.database().collection("c").async().estimatedDocumentCount())
        .limit(300)
        .toList();
  }

  @Test
  void everyStreamLogsInOnceBeforeItsCommandsAndMonitoringDoesNot() {
    try (TapClient client = connect("pencil", "sessions=4")) {
      assertThat(manyCounts(client)).allMatch(count -> count.join() == 7);
      assertThat(logins.logins()).isBetween(2, 4).isEqualTo(server.opened() - 1);
      assertThat(server.commands("saslContinue")).hasSize(logins.logins());
      assertThat(server.commands("hello"))
          .filteredOn(hello -> hello.containsKey("saslSupportedMechs"))
          .hasSize(logins.logins())
          .allMatch(hello -> hello.getString("saslSupportedMechs").getValue().equals("test.ann"));
    }
  }

  @Test
  void aFirstMessageInHelloSavesARoundTrip() {
    logins.speculate();
    try (TapClient client = connect("pencil", "")) {
      assertThat(count(client)).isEqualTo(7);
      assertThat(server.commands("saslStart")).isEmpty();
    }
  }

  @Test
  void aNewStreamLogsInAgain() {
    try (TapClient client = connect("pencil", "sessions=1")) {
      server.restart();
      assertThat(count(client)).isEqualTo(7);
      assertThat(logins.logins()).isEqualTo(2);
    }
  }

  @Test
  void aWrongPasswordFailsAtOnce() {
    assertThatThrownBy(() -> connect("pen", ""))
        .isInstanceOfSatisfying(
            TapCommandException.class, refused -> assertThat(refused.code()).isEqualTo(18));
    assertThat(server.commands("saslContinue")).hasSize(1);
  }

  @Test
  void aRefusalFailsAllWaitingCommandsAndLaterOnesTryAgain() {
    try (TapClient client = connect("pencil", "")) {
      var unused = new FakeLogins(server, "changed");
      server.restart();
      for (CompletableFuture<Long> count : manyCounts(client)) {
        assertThatThrownBy(count::join).hasMessageContaining("code 18");
      }
      unused = new FakeLogins(server, "pencil");
      assertThat(count(client)).isEqualTo(7);
    }
  }

  @Test
  void aLoginThatTheServerInterruptsIsRepeated() {
    server.on(
        "saslContinue",
        first -> {
          var unused = new FakeLogins(server, "pencil");
          first.fail(91, "ShutdownInProgress", "not now");
        });
    try (TapClient client = connect("pencil", "")) {
      assertThat(count(client)).isEqualTo(7);
    }
  }

  @Test
  void aLoginThatIsAlwaysInterruptedEndsWithTheSelectionTimeout() {
    server.on("saslStart", start -> start.fail(91, "ShutdownInProgress", "not now"));
    assertThatThrownBy(() -> connect("pencil", "serverSelectionTimeoutMS=300"))
        .isInstanceOf(TapTimeoutException.class);
  }

  @Test
  void aServerThatDoesNotKnowThePasswordGetsNoCommand() {
    logins.tamper(message -> message.startsWith("v=") ? "v=AAAA" : message);
    assertThatThrownBy(() -> connect("pencil", "")).hasMessageContaining("signature is wrong");
    assertThat(server.commands("ping")).isEmpty();
  }

  @Test
  void aWeakOrForeignChallengeGetsNoProof() {
    logins.tamper(message -> message.replace("i=4096", "i=4095"));
    assertThatThrownBy(() -> connect("pencil", "")).isInstanceOf(TapException.class);
    logins.tamper(message -> "r=other" + message.substring(2));
    assertThatThrownBy(() -> connect("pencil", "")).hasMessageContaining("challenge is invalid");
    assertThat(server.commands("saslContinue")).isEmpty();
  }

  @Test
  void withoutTheStrongerMechanismTheOlderIsUsed() {
    server.hello("{saslSupportedMechs: ['SCRAM-SHA-1']}");
    server.on("saslStart", start -> start.fail(18, "AuthenticationFailed", "no"));
    assertThatThrownBy(() -> connect("pencil", "")).hasMessageContaining("code 18");
    BsonDocument start = server.last("saslStart");
    assertThat(start.getString("mechanism").getValue()).isEqualTo("SCRAM-SHA-1");
  }

  @Test
  void arbitersGetNoLogin() {
    server.hello("{arbiterOnly: true, isWritablePrimary: false, setName: 'rs0'}");
    connect("pencil", "").close();
    assertThat(server.commands("saslStart")).isEmpty();
  }
}
