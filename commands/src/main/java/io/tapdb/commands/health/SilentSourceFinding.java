// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.Member;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.SilentSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Points to the network when a member gets the heartbeats of its source, but not its oplog. */
final class SilentSourceFinding {
  private SilentSourceFinding() {}

  static Optional<Finding> of(String host, SetView view, SilentSource watch) {
    long now = TimeUnit.NANOSECONDS.toMillis(view.madeAtNanos());
    return watch
        .at(view.core(), now)
        .flatMap(
            silence ->
                view.config()
                    .flatMap(config -> config.byId(silence.sourceId()))
                    .map(source -> of(host, source, now - silence.sinceMillis())));
  }

  /** It is short, since it has to reach the primary over that network. */
  private static Finding of(String host, Member source, long millis) {
    long seconds = TimeUnit.MILLISECONDS.toSeconds(millis);
    String text =
        host
            + " gets the heartbeats of "
            + source.host()
            + ", but for "
            + seconds
            + " s not its oplog: check whether the network between them drops large packets"
            + " (MTU), blocks connections or is too slow";
    DocWriter facts =
        new DocWriter()
            .put("host", host)
            .put("source", source.host().toString())
            .put("silentSeconds", seconds);
    return new Finding("oplogNotArriving", text, facts.build());
  }
}
