// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages;
import io.tapdb.acceptance.packages.Packages.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The chart as the release {@code db}, with what the controllers would do to its pods. */
final class Release implements AutoCloseable {
  /** The members live too briefly for the optimising compiler. */
  private static final String SMALL =
      "resources.limits.memory=1Gi,memoryPercent=80,monitoring.enabled=true,"
          + "extraArgs[0]=--oplogSize=200,"
          + "extraEnv[0].name=TAPDB_JAVA_OPTS,extraEnv[0].value=-XX:TieredStopAtLevel=1";

  final Programs programs;
  final Network network;
  final Volumes volumes;
  final List<Pod> members = new ArrayList<>();
  private final List<Pod> started = new ArrayList<>();
  private final Pod.Site site;
  private String values = SMALL;
  private String files = "";
  private Manifest objects;

  Release(Packages packages, Path directory) throws IOException {
    programs = new Programs(directory);
    volumes = new Volumes(directory);
    network = new Network(directory);
    site = new Pod.Site(packages.unpacked(), network, volumes, directory);
  }

  /** Renders the chart with further values; no pod changes yet. */
  void set(String more) throws IOException, InterruptedException {
    values += "," + more;
    objects = Manifest.parse(programs.helm("template db" + files, values).succeeded());
    volumes.apply(objects);
  }

  /** Adds values in YAML, from the next {@link #set} on. */
  void give(String yaml) throws IOException {
    files +=
        " --values=" + Files.writeString(Files.createTempFile(programs.home(), "", ".yaml"), yaml);
  }

  Manifest object(String kind) {
    return objects.where("kind", kind);
  }

  /** Starts or ends pods until there are as many as the stateful set asks for. */
  void scale() throws IOException, InterruptedException {
    int replicas = object("StatefulSet").number("spec/replicas");
    int before = members.size();
    while (members.size() > replicas) {
      members.removeLast().terminate();
    }
    while (members.size() < replicas) {
      members.add(startMember(members.size()));
    }
    for (Pod each : members.subList(Math.min(before, replicas), replicas)) {
      publish(each);
    }
  }

  /** Starts all members, the first one last: its init containers wait for the others. */
  void startFromTheLast() throws IOException, InterruptedException {
    for (int ordinal = object("StatefulSet").number("spec/replicas") - 1; ordinal >= 0; ordinal--) {
      members.addFirst(startMember(ordinal));
      publish(members.getFirst());
    }
  }

  /** Ends all pods, and loses the members' volumes. */
  void burn() {
    started.forEach(Pod::kill);
    members.forEach(pod -> volumes.lose("data-" + pod.name));
    members.clear();
  }

  /** Replaces a pod that has ended. For some time, others still find its old address. */
  Pod recreate(int ordinal, Duration staleName) throws IOException, InterruptedException {
    Pod pod = startMember(ordinal);
    members.set(ordinal, pod);
    pod.reachAge(staleName);
    publish(pod);
    return pod;
  }

  void awaitReady() {
    for (Pod each : members) {
      each.await("readinessProbe");
      each.await("livenessProbe");
    }
  }

  /** Runs the job with a container of that name, and returns its output. */
  String runJob(String name) throws IOException, InterruptedException {
    return startJob(name).result().succeeded();
  }

  /** Starts the pod of the job or deployment with a container of that name. */
  Pod startJob(String name) throws IOException, InterruptedException {
    Manifest job = objects.where("spec/template/spec/containers/0/name", name);
    return start(name, job.at("spec/template"));
  }

  String runCronJob() throws IOException, InterruptedException {
    return runCronJob("backup");
  }

  String runCronJob(String name) throws IOException, InterruptedException {
    Manifest job = objects.where("spec/jobTemplate/spec/template/spec/containers/0/name", name);
    return start("scheduled", job.at("spec/jobTemplate/spec/template")).result().succeeded();
  }

  private Pod startMember(int ordinal) throws IOException, InterruptedException {
    Manifest set = object("StatefulSet");
    String domain =
        set.text("spec/serviceName") + "." + set.text("metadata/namespace") + ".svc.cluster.local";
    return start(set.text("metadata/name") + "-" + ordinal + "." + domain, set.at("spec/template"));
  }

  private Pod start(String host, Manifest template) throws IOException, InterruptedException {
    for (Manifest first : template.at("spec/initContainers").items()) {
      started.add(new Pod(site, host, template, first));
      started.getLast().result().succeeded();
    }
    started.add(new Pod(site, host, template, template.at("spec/containers/0")));
    return started.getLast();
  }

  /** A name comes late, when its node has looked for it in vain. */
  private void publish(Pod pod) throws IOException {
    assertThat(object("Service").text("spec/publishNotReadyAddresses")).isEqualTo("true");
    pod.await("startupProbe");
    network.publish(pod.host, pod.address);
  }

  /** Scrapes a member as the service monitor says, which must be with TLS. */
  Run scrape(Pod pod) throws IOException, InterruptedException {
    Manifest endpoint = object("ServiceMonitor").at("spec/endpoints/0");
    Manifest port = object("Service").at("spec/ports").where("name", endpoint.text("port"));
    String server = endpoint.text("tlsConfig/serverName") + ":" + pod.port(port.text("targetPort"));
    String login =
        volumes.get(endpoint.at("basicAuth/username"))
            + ":"
            + volumes.get(endpoint.at("basicAuth/password"));
    Path caFile = programs.home().resolve("scrape.crt");
    Files.writeString(caFile, volumes.get(endpoint.at("tlsConfig/ca/secret")));
    return network.curl(
        endpoint.text("scheme") + "://" + server + endpoint.text("path"),
        "--resolve",
        server + ":" + pod.address,
        "--cacert",
        caFile.toString(),
        "--user",
        login,
        "--max-time",
        "10");
  }

  @Override
  public void close() throws IOException {
    try (network) {
      started.forEach(Pod::kill);
    }
  }
}
