// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: Helm and promtool accept the chart, and wrong values are refused by name. */
@Tag("full")
class ChartTest {
  private final Programs programs;

  ChartTest(@TempDir Path directory) {
    programs = new Programs(directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "monitoring.enabled=true,restore.claim=old",
        "replicas=1,tls.mode=disabled,backup.enabled=false,antiAffinity=preferred",
        "auth.existingSecret=a,tls.existingSecret=b,backup.existingClaim=c,nodeSelector.disk=fast",
        "backup.follow.enabled=true,backup.drill.enabled=true,networkPolicy.enabled=true"
      })
  void passesTheLinter(String values) throws Exception {
    programs.helm("lint --strict", values).succeeded();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas=8 | replicas
          replicaCount=5 | replicaCount
          image.repository= | set image.repository
          resources.limits.memory=512Mi | at least 1Gi
          resources.limits=null | limits
          tls.mode=on | requireTLS
          monitoring.enabled=true,monitoring.disabledAlerts={Fire} | there is no alert Fire
          resources.limits.memory=1G | at least 1Gi
          resources.limits.memory=4GB | must be a size such as 4Gi
          storage.size=20GB | storage.size is "20GB"
          image.repository=registry:5000/tapdb:1 | belongs into image.tag
          image.digest=0123 | must be sha256:
          fullnameOverride=Orders | lower-case
          podLabels.app\\.kubernetes\\.io/component=db | cannot be given
          tls.certManager.enabled=true | exclude each other
          external.enabled=true,external.addresses={a,b} | addresses for all 3 members
          external.enabled=true,external.addresses={a,b,10.0.0.1:1} | TLS sends no IP address
          external.enabled=true,external.addresses={a,b,A:27017} | two members have the address
          external.enabled=true,external.addresses={a,b,c:70000} | a port up to 65535
          external.enabled=true,external.domain=a,external.type=NodePort | needs its node port
          external.enabled=true,external.domain=a,tls.mode=disabled | needs TLS
          external.enabled=true,external.domain=a,networkPolicy.enabled=true | must name the clients
          monitoring.enabled=true,networkPolicy.enabled=true | must name your Prometheus
          users[0].name=shop | needs either a passwordSecret or
          users[0].name=admin,users[0].passwordSecret.name=a | the chart's own users
          users[0].name=shop,users[0].password=plain | password
          backup.url=https://backups | must be s3://BUCKET/PREFIX
          backup.url=s3://a/b,bootstrap.url=s3://a/b/ | must differ
          backup.enabled=false,backup.follow.enabled=true | need backup.enabled
          """)
  void refusesAWrongValue(String values, String message) throws Exception {
    Run run = programs.helm("template db", "tls.existingSecret=own," + values);

    assertThat(run.code()).isNotZero();
    assertThat(run.output()).contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          image.tag=v | tapdb:v
          image.repository=r/t@DIGEST | r/t@DIGEST
          image.tag=v,image.digest=DIGEST | tapdb@DIGEST
          image.tag=v,global.imageRegistry=mirror.test/ | mirror.test/tapdb:v
          image.tag=v,global.imageRegistry=mirror.test,image.repository=old:5000/r/t | mirror.test/r/t:v
          image.tag=v,global.imageRegistry=a.test/r,image.repository=a.test/r/t | a.test/r/t:v
          """)
  void namesTheImage(String values, String image) throws Exception {
    String digest = "sha256:" + "0a".repeat(32);
    Manifest objects = programs.render("tls.mode=disabled," + values.replace("DIGEST", digest));

    assertThat(pods(objects))
        .map(pod -> pod.text("spec/containers/0/image"))
        .containsOnly(image.replace("DIGEST", digest));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup.keepMonthly=12 | --keep-for=7d, --keep=7, --keep-monthly=12
          backup.keepFor=36h | --keep-for=36h
          backup.keep=2 | --keep=2
          """)
  void keepsAWeekUnlessItIsGivenAnotherRule(String values, String options) throws Exception {
    Manifest job = programs.render("tls.mode=disabled," + values).where("kind", "CronJob");
    String command = job.text("spec/jobTemplate/spec/template/spec/containers/0/command");

    assertThat(command.substring(command.indexOf("--keep"))).isEqualTo(options + "]");
  }

  @Test
  void allObjectsAndPodsGetTheValuesOfACompany() throws Exception {
    String values = "tls.certManager.enabled=true,monitoring.enabled=true,restore.url=s3://old";
    programs.helm("lint --strict" + Programs.COMPANY, values).succeeded();
    Manifest objects =
        Manifest.parse(programs.helm("template db" + Programs.COMPANY, values).succeeded());

    assertThat(objects.items()).map(each -> each.text("metadata/labels/team")).containsOnly("shop");
    assertThat(pods(objects))
        .map(pod -> pod.text("spec/containers/0/name"))
        .containsExactlyInAnyOrder("tapdb", "setup", "backup", "follow", "drill", "restore");
    for (Manifest pod : pods(objects)) {
      assertThat(pod.text("metadata/labels")).contains("team=shop", "tier=data");
      assertThat(pod.text("metadata/annotations/owner")).isEqualTo("shop: #1");
      assertThat(pod.text("spec/serviceAccountName")).isEqualTo("orders");
      assertThat(pod.text("spec/affinity/nodeAffinity")).contains("pool");
      assertThat(pod.text("spec/topologySpreadConstraints/0/labelSelector"))
          .contains("component=" + pod.text("spec/containers/0/name").replace("tapdb", "member"));
      assertThat(pod.text("spec/volumes")).contains("secretName=links");
      assertThat(pod.text("spec/containers/0/volumeMounts")).contains("/etc/links");
      assertThat(pod.text("spec/containers/0/image")).startsWith("mirror.example.com/tapdb@sha");
    }
    assertThat(
            objects.where("kind", "StatefulSet").has("spec/template/spec/affinity/podAntiAffinity"))
        .isTrue();
    assertThat(objects.where("spec/secretName", "orders-certificate").text("spec/dnsNames"))
        .contains("*.orders.shop.svc", "first.example.com", "orders-2.db.example.com");
    assertThat(objects.where("metadata/name", "orders-0-external").number("spec/ports/0/port"))
        .isEqualTo(443);
    assertThat(objects.where("kind", "CronJob").has("spec/jobTemplate/spec/activeDeadlineSeconds"))
        .isTrue();
  }

  @Test
  void allWhoUseS3GetItsKeysAndOnlyWritersItsStorageOptions() throws Exception {
    Manifest objects =
        programs.render(
            "tls.mode=disabled,backup.url=s3://a,backup.follow.enabled=true,backup.drill.enabled=true,"
                + "s3.credentialsFileSecret=renewed,s3.storageClass=STANDARD_IA,s3.sse=aws:kms,s3.sseKmsKeyId=k");

    assertThat(pods(objects))
        .filteredOn(pod -> pod.text("spec").contains("secretName=renewed"))
        .allMatch(pod -> pod.text("spec").contains("AWS_SHARED_CREDENTIALS_FILE"))
        .hasSize(3)
        .filteredOn(
            pod ->
                pod.text("spec")
                    .contains(
                        "--s3-sse=aws:kms, --s3-sse-kms-key-id=k, --s3-storage-class=STANDARD_IA"))
        .map(pod -> pod.text("spec/containers/0/name"))
        .containsExactlyInAnyOrder("backup", "follow");
  }

  @Test
  void javaScriptIsOffUnlessAValueTurnsItOn() throws Exception {
    for (boolean on : List.of(false, true)) {
      Manifest objects =
          programs.render("tls.mode=disabled" + (on ? ",javascriptEnabled=true" : ""));
      assertThat(objects.where("kind", "StatefulSet").text("spec").contains("--javascript"))
          .isEqualTo(on);
    }
  }

  /** Argo CD has no look-ups, creates a deleted job again, and prunes what Helm would keep. */
  @Test
  void argoCdNeitherRestoresNorDeletesTheBackups() throws Exception {
    Manifest objects = programs.render("tls.mode=disabled,restore.claim=old");

    assertThat(objects.where("metadata/name", "db-tapdb-restore").text("metadata"))
        .contains("argocd.argoproj.io/hook=Skip");
    assertThat(objects.where("kind", "PersistentVolumeClaim").text("metadata"))
        .contains("argocd.argoproj.io/sync-options=Prune=false");
  }

  @Test
  void aPolicyForEgressAdmitsTheDnsOfOpenShift() throws Exception {
    String values = "networkPolicy.enabled=true,networkPolicy.egress[0].ports[0].port=443";
    Manifest policy = programs.render("tls.mode=disabled," + values).where("kind", "NetworkPolicy");

    assertThat(policy.at("spec/egress").where("ports/0/port", "5353").text("to"))
        .contains("openshift-dns");
  }

  @Test
  void takesSecurityContextsAndPullSecretsAsOtherChartsSpellThem() throws Exception {
    String values =
        "tls.mode=disabled,image.pullSecrets={login},"
            + "podSecurityContext.enabled=ON,containerSecurityContext.enabled=ON";

    assertThat(pods(programs.render(values.replace("ON", "true"))))
        .isNotEmpty()
        .isEqualTo(pods(programs.render("tls.mode=disabled,image.pullSecrets[0].name=login")));
    for (Manifest pod : pods(programs.render(values.replace("ON", "false")))) {
      assertThat(pod.text("spec/securityContext")).isEqualTo("{}");
      assertThat(pod.text("spec/containers/0/securityContext")).isEqualTo("{}");
    }
  }

  /** With {@code --reuse-values}, Helm gives the new templates the defaults of the old chart. */
  @ParameterizedTest
  @ValueSource(strings = {Programs.RELEASE_0_7_0, Programs.RELEASE_0_8_0, Programs.RELEASE_0_9_0})
  void anUpgradeFromAReleasedChartChangesNothingImmutable(String commit) throws Exception {
    Path chart = programs.releasedChart(commit);
    String values = "tls.existingSecret=own,storage.className=fast";
    Manifest before = Manifest.parse(programs.helm("template db", values, chart).succeeded());
    String script = "cp -R \"$0/templates\" \"$0/files\" \"$0/values.schema.json\" \"$1\"";
    Run.of(new ProcessBuilder("sh", "-c", script, Programs.CHART.toString(), chart.toString()))
        .succeeded();

    for (String more : List.of("", Programs.COMPANY + " --set=fullnameOverride=db-tapdb")) {
      Manifest after =
          Manifest.parse(programs.helm("template db" + more, values, chart).succeeded());
      for (String field :
          List.of("selector", "serviceName", "podManagementPolicy", "volumeClaimTemplates")) {
        assertThat(after.where("kind", "StatefulSet").at("spec/" + field))
            .isEqualTo(before.where("kind", "StatefulSet").at("spec/" + field));
      }
      assertThat(after.where("spec/clusterIP", "None").at("spec"))
          .isEqualTo(before.where("kind", "Service").at("spec"));
      assertThat(after.where("kind", "PodDisruptionBudget").at("spec"))
          .isEqualTo(before.where("kind", "PodDisruptionBudget").at("spec"));
    }
  }

  private static List<Manifest> pods(Manifest objects) {
    return objects.items().stream()
        .flatMap(
            each -> Stream.of(each.at("spec/template"), each.at("spec/jobTemplate/spec/template")))
        .filter(pod -> pod.value() != null)
        .toList();
  }

  @Test
  void theNotesRunAShellInAPodOfItsOwn() throws Exception {
    String notes = programs.helm("install --dry-run=client db", "replicas=3").succeeded();
    String overrides = notes.replaceFirst("(?s).*--overrides='(.*?)'\n.*", "$1");
    Manifest pod = Manifest.parse(overrides).at("0");

    assertThat(notes).contains("kubectl -n shop run db-tapdb-shell -it").doesNotContain("exec -it");
    assertThat(pod.text("metadata/labels")).doesNotContain("member");
    assertThat(pod.text("spec/containers/0/command"))
        .contains("shell", "tlsCAFile=/etc/tapdb/tls/");
    assertThat(pod.text("spec/containers/0/volumeMounts")).contains("/etc/tapdb/tls");
    assertThat(pod.text("spec/containers/0/tty")).isEqualTo("true");
  }

  @Test
  void anotherNumberOfReplicasOrAccessFromOutsideRestartsNoMember() throws Exception {
    Manifest three = programs.render("replicas=3").where("kind", "StatefulSet");
    Manifest five =
        programs
            .render("replicas=5,external.enabled=true,external.domain=a.test")
            .where("kind", "StatefulSet");

    assertThat(five.at("spec/template")).isEqualTo(three.at("spec/template"));
  }

  @Test
  void theRulesAreValidAndDescribed() throws Exception {
    Manifest rules =
        programs
            .render("monitoring.enabled=true,backup.maxAgeHours=170")
            .where("kind", "PrometheusRule")
            .at("spec");
    Files.writeString(programs.home().resolve("rules.json"), rules.json());

    programs
        .run("promtool check rules --lint-fatal rules.json", Programs.CHART + "/files/alerts.yaml")
        .succeeded();

    assertThat(rules.toString()).contains("< 170 * 3600").doesNotContain("job=\"tapdb\"");
    String page = Files.readString(Programs.PROJECT.resolve("docs/operate/metrics.md"));
    String metrics = Files.readString(Programs.PROJECT.resolve("docs/reference/metrics.md"));
    for (Manifest rule : rules.at("groups/0/rules").items()) {
      assertThat(page).contains("`" + rule.text("alert") + "`");
      for (String word : rule.text("expr").split("\\W+")) {
        if (word.startsWith("tapdb_")) {
          assertThat(metrics).contains("`" + word + "`");
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', ''",
    "https://git.test/main, https://git.test/main/",
    "https://git.test/main/, https://git.test/main/"
  })
  void theLinksToRunbooksBeginWithTheRepository(String url, String prefix) throws Exception {
    Manifest rules =
        programs
            .render("monitoring.enabled=true,monitoring.repositoryUrl=" + url)
            .where("kind", "PrometheusRule")
            .at("spec/groups/0/rules");

    assertThat(rules.where("alert", "TapDBMemberDown").text("annotations/runbook_url"))
        .isEqualTo(prefix + "docs/operate/runbooks.md#a-dead-machine");
  }

  @Test
  void eachAlertOfSearchNamesOnlyTheIndexInTrouble() throws Exception {
    Files.copy(Programs.CHART.resolve("files/alerts.yaml"), programs.home().resolve("alerts.yaml"));
    Files.writeString(
        programs.home().resolve("search.yaml"),
        """
        rule_files: [alerts.yaml]
        tests:
          - interval: 1m
            input_series:
              - {series: 'tapdb_disk_total_bytes{job="tapdb"}', values: 100x40}
              - {series: 'tapdb_disk_used_bytes{job="tapdb"}', values: 60x40}
              - {series: 'tapdb_search_index_state{job="tapdb", index="well"}', values: 1x40}
              - {series: 'tapdb_search_index_disk_bytes{job="tapdb", index="well"}', values: 39x40}
              - {series: 'tapdb_search_index_lag_seconds{job="tapdb", index="well"}', values: 5x40}
              - {series: 'tapdb_search_index_recall{job="tapdb", index="well"}', values: 0.97x40}
              - {series: 'tapdb_search_index_state{job="tapdb", index="a"}', values: 3x40}
              - {series: 'tapdb_search_index_state{job="tapdb", index="b"}', values: 2x40}
              - {series: 'tapdb_search_index_lag_seconds{job="tapdb", index="c"}', values: 90x40}
              - {series: 'tapdb_search_index_disk_bytes{job="tapdb", index="d"}', values: 41x40}
              - {series: 'tapdb_search_index_recall{job="tapdb", index="e"}', values: 0.8x40}
            promql_expr_test:
              - expr: group by (alertname, index) (ALERTS{alertstate="firing", index!=""})
                eval_time: 35m
                exp_samples:
                  - {labels: '{alertname="TapDBSearchIndexFailing", index="a"}', value: 1}
                  - {labels: '{alertname="TapDBSearchIndexNotBuilt", index="b"}', value: 1}
                  - {labels: '{alertname="TapDBSearchIndexLags", index="c"}', value: 1}
                  - {labels: '{alertname="TapDBSearchIndexLacksRoom", index="d"}', value: 1}
                  - {labels: '{alertname="TapDBSearchIndexRecallLow", index="e"}', value: 1}
        """);

    programs.run("promtool test rules search.yaml").succeeded();
  }

  @Test
  void hasTheVersionOfTheImage() throws IOException {
    Manifest chart = Manifest.parse(Files.readString(Programs.CHART.resolve("Chart.yaml")));

    assertThat(Programs.PROJECT.resolve("dist/Dockerfile"))
        .content()
        .contains("ARG VERSION=" + chart.text("0/appVersion") + "\n");
    assertThat(chart.text("0/version")).isEqualTo(chart.text("0/appVersion"));
  }
}
