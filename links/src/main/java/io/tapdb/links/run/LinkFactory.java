// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.replica.port.InternalErrors;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.Workers;

/** Creates the running {@link Link} for a definition. */
public final class LinkFactory {
  private final LinkHost host;
  private final Workers workers;
  private final InternalErrors bugs;
  private final NodeClock clock;
  private final NodeLog log;

  public LinkFactory(
      LinkHost host, Workers workers, InternalErrors bugs, NodeClock clock, NodeLog log) {
    this.host = host;
    this.workers = workers;
    this.bugs = bugs;
    this.clock = clock;
    this.log = log;
  }

  /** A link that has not started, and runs only during that {@link LinkHost#tenure}. */
  Link create(LinkDefinition definition, long tenure) {
    LinkExecutor.Factory executors =
        (mayRun, beginning, onRefusal) ->
            new LinkExecutor(host.data(), workers, bugs, mayRun, beginning, onRefusal);
    return new Link(definition, tenure, host, executors, clock, new LinkLog(log, definition));
  }
}
