// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.Printable;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.health.TakeoverFindings;
import io.tapdb.replica.port.Deployment.Supervisor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines for a terminal that start a member, or start it otherwise. They take all members to be
 * run like the one that gives the advice.
 */
record ProcessRemedies(Supervisor runBy) {
  /** The name of a pod of a stateful set, with its service and its namespace. */
  private static final Pattern POD =
      Pattern.compile("([a-z0-9][a-z0-9-]*)\\.[a-z0-9-]+\\.([a-z0-9][a-z0-9-]*)\\.svc\\b.*");

  /** The finding with such a line, if that is what mends it. */
  Finding addTo(Finding finding) {
    Doc facts = finding.numbers();
    String command =
        switch (finding.problem()) {
          case "memberDown", "onlyReplicaDown" -> start(name(facts.get("host")));
          case "noPrimaryNoMajority" ->
              facts.has(NetworkFindings.RUNNING)
                  ? ""
                  : start(name(facts.get("hosts").doc().get("0")));
          case "memberTooOld" -> restart(name(facts.get("host")), "after an upgrade");
          case "parameterDiffers" ->
              restart(name(facts.get("host")), "with the same " + name(facts.get("parameter")));
          case TakeoverFindings.WRITES_LOST -> listRollbacks(name(facts.get("host")));
          case "accessControlOff" ->
              runBy == Supervisor.LAUNCHER
                  ? "tapdb start OPTIONS --auth --keyFile FILE  # each member"
                  : restart("each member", "with authorization and a key file");
          default -> finding.command();
        };
    return new Finding(finding.problem(), finding.text(), facts, command);
  }

  private static String name(Value text) {
    return Printable.name(text.string());
  }

  private String start(String host) {
    return switch (runBy) {
      case LAUNCHER -> "tapdb start OPTIONS  # " + host + ", with its usual options";
      case CLUSTER -> "tapdb cluster start --dir DIR  # starts the members that do not run";
      case SYSTEMD ->
          "sudo systemctl start tapdb  # on " + host + "; journalctl -u tapdb says why it ended";
      case CONTAINER ->
          "docker start CONTAINER  # that of " + host + "; docker logs says why it ended";
      case KUBERNETES ->
          "kubectl describe pod " + pod(host) + "  # says why Kubernetes does not bring it back";
    };
  }

  private String listRollbacks(String host) {
    String list = "tapdb rollback list --dbpath ";
    return switch (runBy) {
      case LAUNCHER, CLUSTER -> list + "DIR  # on " + host;
      case SYSTEMD -> "sudo -u tapdb " + list + "/var/lib/tapdb  # on " + host;
      case CONTAINER -> "docker exec CONTAINER " + list + "/data  # on " + host;
      case KUBERNETES -> "kubectl exec " + pod(host) + " -- " + list + "/data/db";
    };
  }

  private static String pod(String host) {
    Matcher name = POD.matcher(host);
    return name.matches() ? name.group(1) + " --namespace " + name.group(2) : "POD";
  }

  private String restart(String host, String how) {
    String line =
        switch (runBy) {
          case LAUNCHER, CLUSTER -> "tapdb start OPTIONS";
          case SYSTEMD -> "sudo systemctl restart tapdb";
          case CONTAINER -> "docker run OPTIONS";
          case KUBERNETES -> "helm upgrade RELEASE CHART --reuse-values --set NAME=VALUE";
        };
    return line + "  # " + host + ", " + how;
  }
}
