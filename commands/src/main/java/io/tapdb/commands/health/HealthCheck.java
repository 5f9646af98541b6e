// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.auth.access.AccessControl;
import io.tapdb.replica.auth.account.AccountDamage;
import io.tapdb.replica.compare.ComparisonReport;
import io.tapdb.replica.concern.Concerns;
import io.tapdb.replica.concern.WriteConcern;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.health.DamageFinding;
import io.tapdb.replica.health.Exposure;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.health.TakeoverFindings;
import io.tapdb.replica.load.LoadWatch;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.SetView;
import java.util.ArrayList;
import java.util.List;

/** Runs the checks behind the health report of one member. It calls no other member. */
public final class HealthCheck {
  private final SymptomsProbe symptoms;
  private final Membership member;
  private final NodeData data;
  private final Concerns concerns;
  private final AccessControl access;
  private final ProcessFacts process;
  private final LoadWatch load;

  public HealthCheck(
      SymptomsProbe symptoms,
      Membership member,
      NodeData data,
      Concerns concerns,
      AccessControl access,
      ProcessFacts process,
      LoadWatch load) {
    this.symptoms = symptoms;
    this.member = member;
    this.data = data;
    this.concerns = concerns;
    this.access = access;
    this.process = process;
    this.load = load;
  }

  /**
   * The problems and warnings that this member sees.
   *
   * @param polled the findings that other members and the links have reported
   */
  public HealthReport examine(SetView view, List<Finding> polled, ComparisonReport compared) {
    List<Finding> findings = new ArrayList<>(Diagnosis.of(symptoms.sample(view)));
    findings.addAll(FitnessFindings.own(member, data, process));
    findings.addAll(FitnessFindings.warnings(member, data, process));
    findings.addAll(polled);
    findings.addAll(compared.problems());
    if (view.state().isReadable()) {
      var unused =
          data.use(
              () -> {
                checkDefaultConcern(findings);
                checkAccounts(findings);
              });
    }
    List<Finding> warnings =
        new ArrayList<>(findings.stream().filter(DamageFinding::isHarmless).toList());
    findings.removeIf(DamageFinding::isHarmless);
    findings.stream().filter(TakeoverFindings::isOne).forEach(warnings::add);
    findings.removeIf(TakeoverFindings::isOne);
    findings.stream().filter(FitnessFindings::isWarning).forEach(warnings::add);
    findings.removeIf(FitnessFindings::isWarning);
    Exposure.of(access.settings(), member.isInSet(), process)
        .map(Exposure::finding)
        .ifPresent(warnings::add);
    // no problem: what waits for a healthy set must not also wait for a fast one
    load.finding().map(slow -> ofThisMember(slow, view)).ifPresent(warnings::add);
    warnings.addAll(IssuerFindings.of(access.settings()));
    warnings.addAll(compared.warnings());
    warnings.addAll(SearchFindings.of(data.engine().search().summary()));
    warnings.addAll(SearchFindings.ofLeftOut(data.engine().search().summary()));
    ProcessRemedies remedies = new ProcessRemedies(process.deployment().runBy());
    findings.replaceAll(remedies::addTo);
    warnings.replaceAll(remedies::addTo);
    return HealthReport.of(findings, warnings, view.state() == MemberState.PRIMARY);
  }

  /** Names this member, so that a secondary shows its primary's finding beside its own. */
  private Finding ofThisMember(Finding finding, SetView view) {
    String host = view.self().map(self -> self.host().toString()).orElseGet(process::hostAndPort);
    DocWriter numbers = new DocWriter().put("host", host).copyAll(finding.numbers());
    return new Finding(finding.problem(), finding.text(), numbers.build(), finding.command());
  }

  private void checkDefaultConcern(List<Finding> into) {
    WriteConcern usual = concerns.defaults().write(false);
    if (concerns.waiters().impossible(usual).isPresent()) {
      Value w = usual.toDoc().get("w");
      into.add(
          new Finding(
              "defaultWriteConcernUnmet",
              "every write without a write concern of its own ends with an error, because the set"
                  + " lacks the members for the default w: "
                  + Json.write(w),
              new DocWriter().put("w", w).build()));
    }
  }

  private void checkAccounts(List<Finding> into) {
    List<Namespace> damaged = data.engine().system().read(Operation.UNSTOPPABLE, AccountDamage::in);
    if (!damaged.isEmpty()) {
      DocWriter names = new DocWriter().openArray("collections");
      damaged.forEach(each -> names.add(each.toString()));
      into.add(new Finding("usersDamaged", AccountDamage.describe(damaged), names.close().build()));
    }
  }

  /** Writes the status of the scrubber, which accompanies a report. */
  public void writeScrubStatus(DocWriter into) {
    data.scrubs().status(into);
  }
}
