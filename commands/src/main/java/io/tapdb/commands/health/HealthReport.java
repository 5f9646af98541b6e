// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.Printable;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.health.WriteStop;
import io.tapdb.replica.port.SetView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What {@code replSetHealth} says: the findings of one member, and those of its primary.
 *
 * @param problems what makes the set unhealthy, the most important first
 * @param warnings what does not
 * @param writesStopped whether the primary is known to refuse or hold the writes of users
 */
public record HealthReport(List<Finding> problems, List<Finding> warnings, boolean writesStopped) {
  /** The field that a version before 0.8.0 lacks. */
  private static final String WRITES_STOPPED = "writesStopped";

  /** The report of a member by itself. Of the stops on a secondary, only a block is the set's. */
  public static HealthReport of(List<Finding> problems, List<Finding> warnings, boolean isPrimary) {
    Predicate<Finding> stops = isPrimary ? WriteStop::isReportedBy : HealthReport::isBlock;
    return new HealthReport(problems, warnings, problems.stream().anyMatch(stops));
  }

  private static boolean isBlock(Finding finding) {
    return finding.problem().equals(WriteStop.BLOCKED.problem());
  }

  /**
   * Adds what the primary has answered and this member has not found itself.
   *
   * @param self the host of this member
   */
  public HealthReport withPrimary(String primary, Doc reply, String self) {
    if (!reply.get("state").sameBytes(Value.of(MemberState.PRIMARY.name()))) {
      return withSilentPrimary(primary, "it is no longer the primary");
    }
    List<Finding> theirs = news(reply.get("problems"), problems, primary);
    if (problems.stream().anyMatch(each -> each.problem().equals("maintenance"))) {
      // the primary sees only the effect of that
      theirs.removeIf(each -> topic(each).equals(List.of("recovering", self)));
    }
    theirs.removeIf(HealthReport::isUsualWait);
    List<Finding> all = new ArrayList<>(problems);
    all.addAll(0, theirs.stream().filter(WriteStop::isReportedBy).toList());
    all.addAll(theirs.stream().filter(each -> !WriteStop.isReportedBy(each)).toList());
    List<Finding> cautions = new ArrayList<>(warnings);
    cautions.addAll(news(reply.get("warnings"), warnings, primary));
    if (!reply.has(WRITES_STOPPED)) {
      cautions.add(
          about(
              primary,
              "primaryOutdated",
              " runs a version before 0.8.0, which does not report a full or stalled disk"));
    }
    return new HealthReport(
        all, cautions, writesStopped || theirs.stream().anyMatch(WriteStop::isReportedBy));
  }

  /** A version before 0.9.0 reports every write that is on its way to the secondaries. */
  private static boolean isUsualWait(Finding finding) {
    return finding.problem().equals("writesWaitForMembers")
        && !finding.numbers().has(Symptoms.Waiting.LONGER_THAN);
  }

  /** Adds that the problems of the primary are unknown, so that nobody takes them for none. */
  public HealthReport withSilentPrimary(String primary, String reason) {
    List<Finding> all = new ArrayList<>(problems);
    String text = " has not reported its problems, and only it knows whether writes succeed: ";
    all.add(about(primary, "primarySilent", text + reason));
    return new HealthReport(all, warnings, writesStopped);
  }

  private static Finding about(String primary, String problem, String text) {
    return new Finding(
        problem, "the primary " + primary + text, new DocWriter().put("host", primary).build());
  }

  /** The findings in a list of the primary that add something. Its lock or disk is not ours. */
  private static List<Finding> news(Value listed, List<Finding> known, String primary) {
    List<Finding> news = new ArrayList<>();
    for (Doc written : (listed.isArray() ? listed.doc() : Doc.EMPTY).documents()) {
      Finding finding = Finding.read(written);
      boolean isOfNode = WriteStop.isReportedBy(finding) && !isBlock(finding);
      if (isOfNode || known.stream().map(HealthReport::topic).noneMatch(topic(finding)::equals)) {
        news.add(
            new Finding(
                finding.problem(),
                "the primary " + primary + " reports: " + finding.text(),
                new DocWriter().copyAll(finding.numbers()).put("reportedBy", primary).build(),
                finding.command().replace("this member", Printable.name(primary))));
      }
    }
    return news;
  }

  /** What a finding is about. Two members whose parameter differs name each other as the host. */
  private static List<String> topic(Finding finding) {
    Doc facts = finding.numbers();
    Stream<String> subjects =
        (facts.has("parameter")
                ? Stream.of("parameter")
                : Stream.of("host", "origin", "target", "issuer", "ns", "index"))
            .map(facts::get)
            .filter(Value::isString)
            .map(Value::string);
    return Stream.concat(Stream.of(finding.problem()), subjects).toList();
  }

  /** Writes the reply of a member with that view of its set. */
  public DocWriter reply(SetView view) {
    DocWriter reply =
        new DocWriter(1024)
            .put("healthy", problems.isEmpty())
            .put(WRITES_STOPPED, writesStopped)
            .put("state", view.state().name())
            .put("term", view.term());
    view.primary().ifPresent(primary -> reply.put("primary", primary.host().toString()));
    reply.openArray("problems");
    problems.forEach(each -> each.write(reply));
    reply.close().openArray("warnings");
    warnings.forEach(each -> each.write(reply));
    return reply.close();
  }
}
