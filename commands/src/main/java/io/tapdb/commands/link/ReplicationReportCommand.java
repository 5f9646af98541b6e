// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.link;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.links.report.ReportScope;
import io.tapdb.links.report.Reports;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Shows the collections of the set and the links into them. */
final class ReplicationReportCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("replicationReport", "shows collections with their mirrors and sources")
          .mayNeed(
              request -> LinkChoice.need(request, Action.COLL_STATS, Action.REPL_SET_GET_STATUS),
              Action.COLL_STATS.onCollection(),
              Action.REPL_SET_GET_STATUS.onCluster())
          .adminOnly()
          .runsOn(RunsOn.READABLE_MEMBER)
          .build();

  private static final Set<String> FIELDS = Set.of("dot", "self", "linkedOnly", "after", "limit");

  private final Reports reports;

  ReplicationReportCommand(Reports reports) {
    super(SPEC);
    this.reports = reports;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Namespace only = LinkChoice.collection(arguments);
    ReportScope scope = scope(arguments, only);
    if (arguments.flag("self", false)) {
      invocation.reply(reports.ofMember(scope));
      return;
    }
    reports.ofSet(
        scope,
        arguments.flag("dot", false),
        report -> {
          if (only != null && report.get("collections").doc().isEmpty()) {
            invocation.fail(
                new TapdbException(
                    ErrorCode.NAMESPACE_NOT_FOUND, "there is no collection " + only));
          } else {
            invocation.reply(new DocWriter(report.length() + 256).copyAll(report));
          }
        });
  }

  private static ReportScope scope(Arguments arguments, Namespace only) {
    ReportScope scope =
        new ReportScope(
            only,
            arguments.flag("linkedOnly", false),
            arguments.string("after", ""),
            arguments.count("limit", ReportScope.NO_LIMIT));
    if (scope.limit() < 1) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "limit must be at least 1");
    }
    if (only != null && !scope.equals(scope.whole())) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS,
          "linkedOnly, after and limit are for the report on all collections");
    }
    return scope;
  }
}
