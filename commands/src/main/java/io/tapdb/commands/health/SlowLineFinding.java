// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.Progress;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Points to the network when a secondary lags although its oplog arrives without a pause. */
final class SlowLineFinding {
  /** A member that its disk or processor holds back lets the line rest most of the time. */
  private static final double BUSY = 0.8;

  private static final long BEHIND_MILLIS = 2000;

  private SlowLineFinding() {}

  static Optional<Finding> of(String host, SetView view, Membership member) {
    if (view.state() != MemberState.SECONDARY) {
      return Optional.empty();
    }
    Member self = view.self().orElseThrow();
    return view.core()
        .member(self.id())
        .flatMap(own -> HostPort.parse(own.syncSource()))
        .flatMap(view.config().orElseThrow()::byHost)
        .filter(source -> isBehind(self, source, view, member.progress()))
        .flatMap(
            source ->
                member
                    .line(source.host())
                    .filter(line -> line.busy() > BUSY && line.bytesPerSecond() > 0)
                    .map(line -> of(host, source.host(), line)));
  }

  private static boolean isBehind(Member self, Member source, SetView view, Progress progress) {
    long newest =
        view.core().member(source.id()).map(seen -> seen.log().written().wallMillis()).orElse(0L);
    long allowed = BEHIND_MILLIS + TimeUnit.SECONDS.toMillis(self.options().secondaryDelaySecs());
    return progress.rows().stream()
        .filter(row -> row.memberId() == self.id())
        .anyMatch(own -> newest - own.log().written().wallMillis() > allowed);
  }

  private static Finding of(String host, HostPort source, Line line) {
    String text =
        String.format(
            Locale.ROOT,
            "%s lags because of the network from %s: the oplog arrives without a pause, at %.1f"
                + " Mbit/s with a round trip of %d ms. Widen the line, look for lost packets, or"
                + " write less",
            host,
            source,
            line.bytesPerSecond() * 8 / 1e6,
            Math.round(line.roundTripNanos() / 1e6));
    DocWriter facts = new DocWriter().put("host", host).put("source", source.toString());
    return new Finding("lineTooSlow", text, facts.copyAll(line.toDoc()).build());
  }
}
