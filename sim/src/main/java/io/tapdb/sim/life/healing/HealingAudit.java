// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.healing;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.document.bson.Value;
import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.InjectedFaults.Lasting;
import io.tapdb.sim.life.model.LogLine;
import io.tapdb.sim.life.model.Reply;
import io.tapdb.sim.set.FaultKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The safety of {@link Guarantee#HEALING}: reads the log of one member, and judges each scrub,
 * comparison and healing by the injected faults.
 */
final class HealingAudit {
  private static final int DAMAGE_FOUND = 7310900;
  private static final int READ_FAILED = 7310901;
  private static final int DIFFERENCE_FOUND = 7310920;
  private static final int COMPARISON_BEGUN = 7310921;
  private static final int COMPARISON_ENDED = 7310922;
  private static final int HEALING_STATE = 7310931;
  private static final int HEALED = 7310932;
  private static final int SCRUB_ENDED = 7310961;

  private final Deployment deployment;
  private final Client client;
  private final String host;
  private final ScrubRules scrubs = new ScrubRules();
  private final ComparisonRules comparisons = new ComparisonRules();
  private final List<Long> healedWallMillis = new ArrayList<>();

  /** Since when the member has reported that a host may be wrong. */
  private final Map<String, Long> suspectedMillis = new HashMap<>();

  private HealingCopy copy = new HealingCopy(0, List.of(), false);
  private long dayStartMillis;

  /** Begins to read; the founders are those with data. */
  HealingAudit(Deployment deployment, Client client, String host, List<String> founders) {
    this.deployment = deployment;
    this.client = client;
    this.host = host;
    on(READ_FAILED, scrubs::readFailed);
    on(DAMAGE_FOUND, line -> judge(line, scrubs.damageFound(line, faults())));
    on(SCRUB_ENDED, this::scrubEnded);
    on(COMPARISON_BEGUN, line -> comparisons.begun(line, wrongHosts()));
    on(DIFFERENCE_FOUND, line -> judge(line, comparisons.differenceFound(line, wrongHosts())));
    on(COMPARISON_ENDED, line -> comparisonEnded(line, founders));
    on(HEALING_STATE, this::decided);
    on(HEALED, this::healed);
    deployment.onLog(DIFFERENCE_FOUND, line -> deployment.later(1000, this::askForSuspects));
  }

  private void on(int id, Consumer<LogLine> reader) {
    deployment.onLog(
        id,
        line -> {
          if (line.host().equals(host)) {
            reader.accept(line);
          }
        });
  }

  void startDay() {
    suspectedMillis.clear();
    dayStartMillis = deployment.millis();
  }

  long healingsSince(long wallMillis) {
    return healedWallMillis.stream().filter(at -> at >= wallMillis).count();
  }

  private void scrubEnded(LogLine line) {
    deployment.reached(Feature.SCRUBS);
    judge(line, scrubs.scrubEnded(line, faults()));
    if (line.texts("damaged", "kind").isEmpty()
        && scrubs.hasReported(FaultKind.STORE_DAMAGE, dayStartMillis)
        && faults().isEmpty()) {
      client.send(host, "admin", json("{serverStatus: 1}"), status -> requireNoMark(line, status));
    }
  }

  private void requireNoMark(LogLine scrub, Reply status) {
    long began = scrub.attributes().get("began").int64();
    if (faults().isEmpty()
        && status.documents("damage.files").stream()
            .anyMatch(file -> file.get("at").int64() < began)) {
      judge(scrub, Optional.of("a clean scrub has left " + status.documents("damage.files")));
    }
  }

  private void comparisonEnded(LogLine line, List<String> founders) {
    deployment.reached(Feature.COMPARISONS);
    judge(line, comparisons.ended(line, wrongHosts(), founders));
  }

  private void decided(LogLine line) {
    if (!line.text("healing").equals("off") && deployment.has(Feature.HEALING)) {
      deployment.reached(Feature.HEALING);
    }
    if (line.text("healing").equals("copying")) {
      copy =
          new HealingCopy(
              line.millis(), faults(), scrubs.hasReported(FaultKind.STORE_DAMAGE, dayStartMillis));
      askForSuspects();
    }
  }

  private void askForSuspects() {
    client.send(
        host,
        "admin",
        json("{replSetHealth: 'own'}"),
        health -> {
          List<String> suspects = suspectsIn(health);
          suspectedMillis.keySet().retainAll(suspects);
          suspects.forEach(each -> suspectedMillis.putIfAbsent(each, deployment.millis()));
        });
  }

  /** The odd members, or all that differ if there is no majority. */
  private static List<String> suspectsIn(Reply health) {
    return health.documents("problems").stream()
        .filter(problem -> problem.has("differences"))
        .flatMap(problem -> problem.get("differences").doc().documents().stream())
        .map(sides -> sides.get(sides.get("odd").doc().isEmpty() ? "others" : "odd"))
        .flatMap(hosts -> hosts.doc().values(Value::string).stream())
        .toList();
  }

  private void healed(LogLine line) {
    deployment.reached(Feature.HEALING);
    healedWallMillis.add(deployment.wallMillis());
    judge(line, copy.healed(line, suspectedMillis));
  }

  private List<Lasting> faults() {
    return deployment.faults().lasting().stream()
        .filter(fault -> fault.host().equals(host))
        .toList();
  }

  private List<String> wrongHosts() {
    return deployment.faults().lasting().stream()
        .filter(fault -> fault.kind() == FaultKind.SILENT_CORRUPTION)
        .map(Lasting::host)
        .toList();
  }

  private void judge(LogLine line, Optional<String> problem) {
    if (problem.isPresent()) {
      throw deployment.broken(Guarantee.HEALING, "%s: %s", problem.get(), line);
    }
  }
}
