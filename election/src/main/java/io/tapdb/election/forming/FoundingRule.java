// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.forming;

import io.tapdb.election.message.NodeReport;

/** When it is certain that no set exists; replaceable so that tests can break it. */
public interface FoundingRule {
  /**
   * Every listed node is free, since any that is silent may be the last one with the data. Answers
   * are given at different times, so the same processes must give them twice. A process never loses
   * a configuration; hence at a moment between the two surveys none had one.
   */
  FoundingRule SOUND =
      (earlier, later) ->
          later.silent().isEmpty()
              && later.hosts(report -> report.stage() != NodeReport.Stage.FREE).isEmpty()
              && later.equals(earlier);

  /** Whether a set may be founded after two surveys, one of which ended before the other began. */
  boolean allows(Survey earlier, Survey later);
}
