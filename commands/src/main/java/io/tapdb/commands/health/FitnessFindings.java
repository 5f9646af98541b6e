// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.Printable;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.data.DamageRecord;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.fitness.HealingState;
import io.tapdb.replica.health.DamageFinding;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.HealingProbe;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.MemberPoll;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says why a member is not fully fit, in its own report and in that of its primary. */
public final class FitnessFindings {
  private static final String FIELD = "findings";

  private FitnessFindings() {}

  /** The findings of this member. */
  public static List<Finding> own(Membership member, NodeData data) {
    DamageRecord damage = data.damage();
    HealingState healing = new HealingProbe(data, member).sample();
    SetView view = member.view();
    String host = view.self().map(self -> self.host().toString()).orElse("");
    return Stream.of(
            DamageFinding.of(host, damage.all(), healing),
            ReadErrorFinding.of(host, damage.suspects()),
            SearchFindings.rebuilding(host, member.searchStatus()).filter(any -> view.isReadable()))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Adds findings to the reply to a survey. */
  public static DocWriter write(List<Finding> findings, DocWriter reply) {
    reply.openArray(FIELD);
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
    Value listed = answer.reply().get(FIELD);
    String host = Printable.name(answer.host());
    return (listed.isArray() ? listed.doc() : Doc.EMPTY)
        .documents().stream()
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
