// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages.Run;
import io.tapdb.proto.tls.Pem;
import io.tapdb.testkit.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a real control plane accepts the chart under the strictest standard for pods, through
 * upgrades and a new installation. No pod runs, so the test reports their states. With {@code
 * -Dcrds=DIRECTORY}, the definitions of the Prometheus operator and cert-manager in it check their
 * objects too.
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

  @Test
  void aReleaseOfTheOldChartGetsAllNewValues() throws Exception {
    try (ControlPlane plane = new ControlPlane(programs)) {
      plane.start();
      prepare();
      Path released = programs.releasedChart(Programs.RELEASE_0_7_0);
      programs.helm("install db", "replicas=3", released).succeeded();
      String identity = "get statefulset db-tapdb -o=jsonpath={.metadata.uid}";
      String before = kubectl(identity) + kubectl(SECRETS);

      upgrade("replicas=3").succeeded();
      assertThat(kubectl(identity) + kubectl(SECRETS)).isEqualTo(before);
      assertThat(upgrade("fullnameOverride=other").output()).contains("the name cannot change");
      assertThat(upgrade("tls.certManager.enabled=true").output()).contains("both CAs");
      theCertificateGetsFurtherNames();

      String values = "fullnameOverride=db-tapdb,monitoring.enabled=" + (DEFINITIONS != null);
      programs.helm("upgrade --reuse-values db" + Programs.COMPANY, values).succeeded();
      for (String component : List.of("follow", "setup")) {
        awaitPods("pods --selector=tier=data,app.kubernetes.io/component=" + component, 1);
      }
      assertThat(kubectl("get services")).contains("db-tapdb-2-external");
      assertThat(kubectl("get pvc")).contains("db-tapdb-backup").doesNotContain("Terminating");
      programs.run("helm rollback db 1").succeeded();
    }
  }

  /** The old chart has not kept the key of its CA. */
  private void theCertificateGetsFurtherNames() throws Exception {
    String outside = "external.enabled=true,external.domain=db.test";
    List<X509Certificate> first = certificates("tls-combined\\.pem");
    X509Certificate oldCa = certificates("ca\\.crt").getFirst();
    assertThat(upgrade(outside).output()).contains("tls.addCA=true");
    assertThat(upgrade(outside + ",tls.addCA=true").output()).contains("tls.addCA=true");

    upgrade("tls.addCA=true").succeeded();
    List<X509Certificate> trusted = certificates("ca\\.crt");
    assertThat(trusted).hasSize(2).startsWith(oldCa);
    assertThat(certificates("tls-combined\\.pem")).isEqualTo(first);

    upgrade(outside).succeeded();
    X509Certificate second = certificates("tls-combined\\.pem").getFirst();
    second.verify(trusted.getLast().getPublicKey());
    assertThat(second.getSubjectAlternativeNames().toString())
        .contains("*.db-tapdb.shop.svc", "db-tapdb-2.db.test");
    upgrade("tls.addCA=false").succeeded();
    assertThat(certificates("ca\\.crt")).isEqualTo(trusted);
    assertThat(certificates("tls-combined\\.pem")).containsExactly(second);
  }

  private List<X509Certificate> certificates(String key) throws Exception {
    String encoded = kubectl("get secret db-tapdb-tls -o=jsonpath={.data." + key + "}");
    return Pem.certificates(
        Files.write(programs.home().resolve("read.pem"), Base64.getDecoder().decode(encoded)));
  }

  private void prepare() throws Exception {
    kubectl("create namespace shop");
    for (String mode : List.of("enforce", "warn")) {
      kubectl("label namespace shop pod-security.kubernetes.io/" + mode + "=restricted");
    }
    if (DEFINITIONS != null) {
      kubectl("create -f", DEFINITIONS);
      kubectl("wait crd --all --for=condition=Established");
    }
  }

  private void install() throws Exception {
    prepare();
    String defined = "monitoring.enabled=" + (DEFINITIONS != null);
    validate("", defined + ",restore.claim=old,backup.follow.enabled=true");
    validate(
        "", "external.enabled=true,external.type=NodePort,replicas=1,external.addresses={a:30000}");
    validate(
        Programs.COMPANY,
        defined + ",restore.url=s3://old,tls.certManager.enabled=" + (DEFINITIONS != null));

    upgrade("replicas=3").succeeded();

    awaitPods(MEMBERS, 3);
    // with those of the setup and the first backup
    awaitPods("pods", 5);
  }

  private void validate(String file, String values) throws Exception {
    Files.writeString(
        programs.home().resolve("all.yaml"),
        programs.helm("template db" + file, values).succeeded());
    kubectl("create --dry-run=server --validate=strict --warnings-as-errors -f all.yaml");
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
