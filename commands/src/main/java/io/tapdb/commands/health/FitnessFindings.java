// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import static java.util.function.Predicate.not;

import io.tapdb.document.Printable;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.view.MemberView;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.data.DamageRecord;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.fitness.HealingState;
import io.tapdb.replica.health.DamageFinding;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.HealingProbe;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.MemberPoll;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says why a member is not fully fit, in its own report and in that of its primary. */
public final class FitnessFindings {
  private static final String FIELD = "findings";

  /** Apart from the findings, which a primary before 0.10.0 would all take for problems. */
  private static final String WARNINGS = "warnings";

  private FitnessFindings() {}

  /** The findings of this member. */
  public static List<Finding> own(Membership member, NodeData data, ProcessFacts process) {
    DamageRecord damage = data.damage();
    HealingState healing = new HealingProbe(data, member).sample();
    SetView view = member.view();
    String host = hostOf(view);
    return Stream.of(
            DamageFinding.of(host, damage.all(), healing),
            ReadErrorFinding.of(host, damage.suspects()),
            SilentSourceFinding.of(host, view, member.replicationMetrics().silentSource),
            SlowLineFinding.of(host, view, member),
            SearchFindings.rebuilding(host, member.searchStatus()).filter(any -> view.isReadable()),
            certificate(host, process).filter(not(CertificateFinding::isWarning)))
        .flatMap(Optional::stream)
        .toList();
  }

  /** The warnings of this member that its primary repeats. */
  public static List<Finding> warnings(Membership member, NodeData data, ProcessFacts process) {
    OplogSettings oplog = data.oplog().space().settings();
    String host = hostOf(member.view());
    return Stream.of(
            DiskRoomFinding.of(host, process.disk(), oplog),
            certificate(host, process).filter(CertificateFinding::isWarning))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Whether a finding of any member is one of the {@link #warnings}. */
  static boolean isWarning(Finding finding) {
    return DiskRoomFinding.isOne(finding) || CertificateFinding.isWarning(finding);
  }

  private static Optional<Finding> certificate(String host, ProcessFacts process) {
    return process.transport().expiring().map(expiry -> CertificateFinding.of(host, expiry));
  }

  private static String hostOf(SetView view) {
    return view.self().map(self -> self.host().toString()).orElse("");
  }

  /** Adds findings and warnings to the reply to a survey. */
  public static DocWriter write(List<Finding> findings, List<Finding> warnings, DocWriter reply) {
    reply.openArray(WARNINGS);
    warnings.forEach(each -> each.write(reply));
    reply.close().openArray(FIELD);
    findings.forEach(each -> each.write(reply));
    return reply.close();
  }

  /** Those in the answers to a survey. The silence of an unfit member is not taken for health. */
  public static List<Finding> ofOthers(SetView view, List<MemberPoll.Answer> answers) {
    Stream<Finding> answered =
        answers.stream()
            .flatMap(each -> each.reply() == null ? silent(view, each).stream() : in(each));
    return Stream.concat(answered, fullDisks(view)).toList();
  }

  private static Stream<Finding> fullDisks(SetView view) {
    return view.core().members().stream()
        .filter(each -> !each.self() && each.isUp() && each.diskFull())
        .flatMap(each -> view.config().orElseThrow().byId(each.id()).stream())
        .map(member -> fullDisk(member.host().toString()));
  }

  private static Finding fullDisk(String host) {
    String text =
        "the disk of "
            + host
            + " is full, so it stops replicating and becomes primary only as a last resort:"
            + " free space or enlarge it";
    return new Finding("memberDiskFull", text, new DocWriter().put("host", host).build());
  }

  private static Stream<Finding> in(MemberPoll.Answer answer) {
    String host = Printable.name(answer.host());
    return Stream.of(FIELD, WARNINGS)
        .map(answer.reply()::get)
        .filter(Value::isArray)
        .flatMap(listed -> listed.doc().documents().stream())
        .map(Finding::read)
        .map(
            each ->
                new Finding(
                    each.problem(),
                    each.text(),
                    each.numbers(),
                    each.command().replace("this member", host)));
  }

  private static Optional<Finding> silent(SetView view, MemberPoll.Answer answer) {
    String text =
        answer.host()
            + " would become primary only as a last resort, and has not said why: "
            + answer.error()
            + ". Its own replSetHealth does";
    return HostPort.parse(answer.host())
        .flatMap(host -> view.config().orElseThrow().byHost(host))
        .flatMap(member -> view.core().member(member.id()))
        .filter(MemberView::isUp)
        .filter(member -> member.lastResort() && !member.diskFull())
        .map(
            unfit ->
                new Finding(
                    "memberUnfit", text, new DocWriter().put("host", answer.host()).build()));
  }
}
