// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: the rendered pods form a set and keep it, with TLS and logins, while an application writes.
 */
@ExtendWith(Packages.Shared.class)
class PodsTest {
  private Release release;
  private Client client;

  @BeforeEach
  void prepare(Packages packages, @TempDir Path directory) throws IOException {
    release = new Release(packages, directory);
  }

  @AfterEach
  void end() throws IOException {
    if (client != null) {
      client.close();
    }
    if (release != null) {
      release.close();
    }
  }

  @Test
  @Tag("release")
  void aSetStartsIsUpdatedLosesAVolumeAndIsBackedUp() throws Exception {
    install("settleSeconds=0");
    startWrites(Duration.ZERO);
    Pod first = release.members.getFirst();
    assertThat(client.admin(first, "{serverStatus: 1}").number("memory/resident/limitBytes"))
        .isEqualTo((1024 * 80 / 100) << 20);

    update("podAnnotations.release=next", Duration.ZERO);
    loseTheVolumeOfThePrimary();
    assertEveryWriteOnce();

    Alerts alerts = new Alerts(release);
    alerts.await("TapDBBackupMissing");
    release.runCronJob();
    alerts.awaitEnd("TapDBBackupMissing");
  }

  @Test
  @Tag("soak")
  void aSetGrowsShrinksAndGetsItsBackupBack() throws Exception {
    install("settleSeconds=0");
    assertThat(release.runJob("backup")).contains("Starting backup");
    assertThat(release.runJob("backup")).contains("has a backup already");
    startWrites(Duration.ZERO);

    grow(5);
    Eventually.passes(() -> client.admin(release.members.getLast(), "{replSetStepUp: 1}"));
    client.awaitWrite();
    shrink(3);
    shrink(1);
    grow(3);
    int written = assertEveryWriteOnce();

    release.runCronJob();
    client.ask("set shop {dropDatabase: 1}");
    release.set("restore.claim=db-tapdb-backup,restore.args={--drop,--users}");
    release.runJob("restore");
    assertThat(counter("set")).isEqualTo(written);
  }

  @Test
  @Tag("soak")
  void withTheDefaultPauseAnUpdateOutlastsTheCachesOfNames() throws Exception {
    Duration cache = Duration.ofSeconds(30);
    install("replicas=3");
    startWrites(cache);
    Eventually.passes(() -> client.admin(release.members.getLast(), "{replSetStepUp: 1}"));

    update("podAnnotations.release=next", cache);

    assertEveryWriteOnce();
  }

  @Test
  @Tag("soak")
  void aSetWithoutTlsGetsItStepByStep() throws Exception {
    install("settleSeconds=0,tls.mode=disabled");
    release.runCronJob();
    for (String mode : List.of("allowTLS", "preferTLS")) {
      update("tls.mode=" + mode, Duration.ZERO);
    }
    startWrites(Duration.ZERO);

    update("tls.mode=requireTLS", Duration.ZERO);

    assertEveryWriteOnce();
  }

  private void install(String values) throws Exception {
    release.set(values);
    release.scale();
    release.awaitReady();
    release.runJob("setup");
  }

  private void startWrites(Duration nameCache) throws Exception {
    client = new Client(release, release.volumes.get("db-tapdb-tls/ca.crt"), nameCache);
    client.ask("write");
  }

  /** As a stateful set does it: from the last pod down, each when the one before is ready. */
  private void update(String values, Duration staleName) throws Exception {
    release.set(values);
    for (int ordinal = release.members.size() - 1; ordinal >= 0; ordinal--) {
      release.members.get(ordinal).terminate();
      release.recreate(ordinal, staleName).await("readinessProbe");
      if (client != null && staleName.isZero()) {
        // instead of settleSeconds: a write is retried once, so it must not meet two failovers
        client.awaitWrite();
      }
    }
  }

  private void loseTheVolumeOfThePrimary() throws Exception {
    Pod lost = client.primary();
    lost.kill();
    release.volumes.lose("data-" + lost.name);
    release.recreate(release.members.indexOf(lost), Duration.ZERO).await("readinessProbe");
  }

  private void grow(int replicas) throws Exception {
    release.set("replicas=" + replicas);
    release.scale();
    release.runJob("setup");
    release.awaitReady();
    assertVoters(replicas);
  }

  /** The setup does what the hook does. */
  private void shrink(int replicas) throws Exception {
    release.set("replicas=" + replicas);
    release.runJob("setup");
    release.scale();
    assertVoters(replicas);
  }

  private void assertVoters(int count) throws IOException {
    Eventually.passes(
        () ->
            assertThat(client.ask("set admin {replSetGetStatus: 1}").number("votingMembersCount"))
                .isEqualTo(count));
    client.awaitWrite();
  }

  private int assertEveryWriteOnce() throws IOException {
    client.awaitWrite();
    Manifest writes = client.ask("stop");
    assertThat(writes.at("errors").items()).isEmpty();
    for (Pod each : release.members) {
      Eventually.passes(() -> assertThat(counter(each.host)).isEqualTo(writes.number("n")));
    }
    return writes.number("n");
  }

  private int counter(String host) throws IOException {
    return client.ask(host + " shop {find: 'counters'}").number("cursor/firstBatch/0/n");
  }
}
