// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages.Run;
import io.tapdb.testkit.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a real control plane accepts the chart under the strictest standard for pods, through
 * upgrades and a new installation. No pod runs, so the test reports their states. With {@code
 * -Dcrds=DIRECTORY}, the definitions of the Prometheus operator in it check the monitoring too.
 */
@Tag("soak")
class ApiServerTest {
  private static final String MEMBERS = "pods --selector=app.kubernetes.io/component=member";
  private static final String SECRETS =
      "get secrets db-tapdb-auth db-tapdb-tls -o=jsonpath={..data}";
  private static final String DEFINITIONS = System.getProperty("crds");

  private final Programs programs;

  ApiServerTest(@TempDir Path directory) {
    programs = new Programs(directory);
  }

  @Test
  void aReleaseIsInstalledChangedAndInstalledAgain() throws Exception {
    try (ControlPlane plane = new ControlPlane(programs)) {
      plane.start();
      install();
      String secrets = kubectl(SECRETS);
      onlyOneMemberIsEvicted();
      growAndShrink();

      assertThat(upgrade("replicaSet=other").output()).contains("replicaSet cannot change");
      assertThat(upgrade("tls.mode=disabled").output()).contains("one step at a time");
      assertThat(upgrade("restore.claim=old").output()).contains("for helm template only");
      upgrade("image.tag=next,tls.mode=preferTLS").succeeded();
      programs.run("helm rollback db").succeeded();
      programs.run("helm uninstall db").succeeded();
      assertThat(kubectl("get pvc"))
          .contains("db-tapdb-backup", "data-db-tapdb-0")
          .doesNotContain("Terminating");
      upgrade("replicas=3").succeeded();
      assertThat(kubectl(SECRETS)).contains("keyfile", "ca.crt").isEqualTo(secrets);
    }
  }

  private void install() throws Exception {
    kubectl("create namespace shop");
    for (String mode : List.of("enforce", "warn")) {
      kubectl("label namespace shop pod-security.kubernetes.io/" + mode + "=restricted");
    }
    if (DEFINITIONS != null) {
      kubectl("create -f", DEFINITIONS);
      kubectl("wait crd --all --for=condition=Established");
    }
    String all = "restore.claim=old,monitoring.enabled=" + (DEFINITIONS != null);
    Files.writeString(
        programs.home().resolve("all.yaml"), programs.helm("template db", all).succeeded());
    kubectl("create --dry-run=server --validate=strict --warnings-as-errors -f all.yaml");

    upgrade("replicas=3").succeeded();

    awaitPods(MEMBERS, 3);
    // with those of the setup and the first backup
    awaitPods("pods", 5);
  }

  private void onlyOneMemberIsEvicted() throws Exception {
    report(MEMBERS, "{phase: Running, conditions: [{type: Ready, status: 'True'}]}");
    kubectl("wait pdb/db-tapdb --timeout=2m --for=jsonpath={.status.disruptionsAllowed}=1");

    evict("db-tapdb-0").succeeded();

    assertThat(evict("db-tapdb-1").output()).contains("disruption budget");
    awaitPods(MEMBERS, 3);
  }

  private void growAndShrink() throws Exception {
    String identities = "get " + MEMBERS + " -o=jsonpath={.items[*].metadata.uid}";
    String three = kubectl(identities);
    upgrade("replicas=5").succeeded();
    awaitPods(MEMBERS, 5);

    shrink(3);
    assertThat(kubectl(identities)).isEqualTo(three);

    // the set still has three members, so a pod with a list of one could found another
    kubectl("scale statefulset db-tapdb --replicas=1");
    shrink(1);
  }

  /** Neither the pods nor their list change before the hook has succeeded. */
  private void shrink(int replicas) throws Exception {
    String size = "get statefulset,configmap db-tapdb -o=jsonpath={..spec.replicas}{..members}";
    String before = kubectl(size);
    String hook = "pods --selector=job-name=db-tapdb-shrink";
    FutureTask<Run> shrinking = new FutureTask<>(() -> upgrade("replicas=" + replicas));
    Thread.ofVirtual().start(shrinking);
    awaitPods(hook, 1);
    assertThat(kubectl(size)).matches("\\ddb-tapdb-0.*").isEqualTo(before);
    report(hook, "{phase: Succeeded}");
    shrinking.get().succeeded();

    awaitPods(hook, 0);
    awaitPods(MEMBERS, replicas);
  }

  private Run upgrade(String values) throws Exception {
    return programs.helm(
        "upgrade --install --reuse-values db",
        values + ",monitoring.enabled=" + (DEFINITIONS != null));
  }

  private Run evict(String pod) throws Exception {
    String eviction =
        "{apiVersion: 'policy/v1', kind: 'Eviction', metadata: {name: '" + pod + "'}}";
    Files.writeString(programs.home().resolve("eviction.json"), Document.parse(eviction).toJson());
    return programs.run(
        "kubectl create -f eviction.json --raw=/api/v1/namespaces/shop/pods/" + pod + "/eviction");
  }

  private void report(String pods, String status) throws Exception {
    for (String pod : kubectl("get -o=name " + pods).split("\n")) {
      kubectl("patch " + pod + " --subresource=status --patch", "status: " + status);
    }
  }

  private void awaitPods(String pods, int count) {
    Eventually.passes(() -> assertThat(kubectl("get -o=name " + pods).lines()).hasSize(count));
  }

  private String kubectl(String line, String... more) throws Exception {
    return programs.run("kubectl " + line, more).succeeded();
  }
}
