// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        "auth.existingSecret=a,tls.existingSecret=b,backup.existingClaim=c,nodeSelector.disk=fast"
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
          """)
  void refusesAWrongValue(String values, String message) throws Exception {
    Run run = programs.helm("template db", "tls.existingSecret=own," + values);

    assertThat(run.code()).isNotZero();
    assertThat(run.output()).contains(message);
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
  void anotherNumberOfReplicasRestartsNoMember() throws Exception {
    Manifest three = programs.render("replicas=3").where("kind", "StatefulSet");
    Manifest five = programs.render("replicas=5").where("kind", "StatefulSet");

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
    for (Manifest rule : rules.at("groups/0/rules").items()) {
      assertThat(page).contains("`" + rule.text("alert") + "`");
      for (String word : rule.text("expr").split("\\W+")) {
        assertThat(!word.startsWith("tapdb_") || page.contains("`" + word + "`")).as(word).isTrue();
      }
    }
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
