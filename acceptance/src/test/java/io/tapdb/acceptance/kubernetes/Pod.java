// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages.Run;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A rendered pod as a process: number 1 of its own namespaces, with the pod's user, environment,
 * mounts and memory limit, a read-only root, and the unpacked archive in place of the image.
 */
final class Pod {
  private static final Path CONTAINER =
      Programs.PROJECT.resolve("acceptance/src/test/resources/kubernetes/container.sh");
  private static final Duration PROBE_PERIOD = Duration.ofMillis(500);

  /** What the pods of a release share. */
  record Site(Path image, Network network, Volumes volumes, Path logs) {}

  final String host;
  final String name;
  final String address;
  final Manifest template;
  final Instant started = Instant.now();
  private final Site site;
  private final Manifest container;
  private final Path log;
  private final Process process;

  /** Runs one of the template's containers. */
  Pod(Site site, String host, Manifest template, Manifest container) throws IOException {
    this.site = site;
    this.host = host;
    this.template = template;
    name = host.split("\\.")[0];
    address = site.network().allocate(host);
    this.container = container;
    log = site.logs().resolve(name + "-" + address + ".log");
    process =
        new ProcessBuilder(command())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    process.getOutputStream().close();
  }

  private List<String> command() throws IOException {
    Manifest user = template.at("spec/securityContext");
    List<String> all =
        site.network().command(address, "unshare", "--mount", "--uts", "--pid", "--fork");
    String gibibytes = container.text("resources/limits/memory").replace("Gi", "");
    all.addAll(List.of("bash", CONTAINER.toString(), name, gibibytes));
    all.addAll(List.of(site.image().toString(), "/opt/tapdb", "ro"));
    all.addAll(List.of(site.network().hostsFile(address).toString(), "/etc/hosts", "ro"));
    for (Manifest mount : container.at("volumeMounts").items()) {
      all.add(volume(mount.text("name"), user.number("fsGroup")).toString());
      all.addAll(List.of(mount.text("mountPath"), mount.has("readOnly") ? "ro" : "rw"));
    }
    all.addAll(List.of("--", "setpriv", "--no-new-privs", "--bounding-set=-all"));
    all.add("--reuid=" + user.text("runAsUser"));
    all.add("--regid=" + user.text("runAsGroup"));
    all.add("--groups=" + user.text("fsGroup"));
    all.addAll(List.of("env", "-i", "PATH=/opt/tapdb/bin:/usr/bin:/bin", "LANG=C.UTF-8"));
    for (Manifest variable : container.at("env").items()) {
      valueOf(variable).ifPresent(value -> all.add(variable.text("name") + "=" + value));
    }
    container.at("command").items().forEach(word -> all.add(word.toString()));
    assertThat(container.text("command")).as("what a kubelet expands").doesNotContain("$(", "$$");
    return all;
  }

  private Path volume(String volume, int owners) throws IOException {
    for (Manifest each : template.at("spec/volumes").items()) {
      if (each.text("name").equals(volume)) {
        return site.volumes().of(each, owners);
      }
    }
    return site.volumes().claim(volume + "-" + name, owners);
  }

  private Optional<String> valueOf(Manifest variable) {
    Manifest from = variable.at("valueFrom");
    if (variable.has("value")) {
      return Optional.of(variable.text("value"));
    }
    if (from.has("fieldRef")) {
      assertThat(from.text("fieldRef/fieldPath")).isEqualTo("metadata.name");
      return Optional.of(name);
    }
    Manifest key = from.at(from.has("secretKeyRef") ? "secretKeyRef" : "configMapKeyRef");
    return key.has("optional") ? site.volumes().find(key) : Optional.of(site.volumes().get(key));
  }

  int port(String named) {
    return container.at("ports").where("name", named).number("containerPort");
  }

  /** Asks as a kubelet does: by address, without a login and without checking the certificate. */
  boolean passes(String probe) throws IOException, InterruptedException {
    if (!process.isAlive()) {
      throw new IOException(name + " has ended: " + output());
    }
    Manifest get = container.at(probe + "/httpGet");
    String url =
        get.text("scheme") + "://" + address + ":" + port(get.text("port")) + get.text("path");
    String timeout = container.text(probe + "/timeoutSeconds");
    return site.network().curl(url, "--insecure", "--max-time", timeout).code() == 0;
  }

  void await(String probe) {
    String delay = probe + "/initialDelaySeconds";
    reachAge(Duration.ofSeconds(container.has(delay) ? container.number(delay) : 0));
    Eventually.passes(
        PROBE_PERIOD,
        () -> {
          if (!passes(probe)) {
            throw new AssertionError(name + " fails its " + probe + ": " + output());
          }
        });
  }

  void reachAge(Duration age) {
    Delays.inject(Duration.between(Instant.now(), started.plus(age)));
  }

  String output() throws IOException {
    return new String(Files.readAllBytes(log), UTF_8);
  }

  /** Waits for the end of the process. */
  Run result() throws IOException, InterruptedException {
    assertThat(process.waitFor(10, TimeUnit.MINUTES)).as("the end of %s", output()).isTrue();
    site.network().disconnect(address);
    return new Run(process.exitValue(), output());
  }

  void terminate() throws IOException, InterruptedException {
    process.children().forEach(ProcessHandle::destroy);
    result().succeeded();
  }

  void kill() {
    Eventually.until(
        () -> {
          process.children().forEach(ProcessHandle::destroyForcibly);
          return !process.isAlive();
        });
  }
}
