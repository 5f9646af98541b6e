// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import java.util.Optional;

/**
 * Notices a sync source whose heartbeats arrive while its stream is silent. Heartbeats are small
 * and come on a connection of their own, so they still pass a network that drops large packets.
 * Written by one thread, and read by any.
 */
public final class SilentSource {
  /** More than two keepalives. */
  private static final long SILENT_MILLIS = 5000;

  /** A source that has sent no heartbeat for so long is just down. */
  private static final long GONE_MILLIS = 10_000;

  /**
   * The silence, which outlasts the streams that are opened meanwhile.
   *
   * @param sinceMillis on the monotonic clock
   */
  public record Silence(int sourceId, long sinceMillis) {}

  private volatile Silence silence;

  /**
   * Looks at the open stream.
   *
   * @param limitMillis the silence after which a stream is given up
   */
  void look(MemberView source, long silentMillis, long limitMillis, long nowMillis) {
    if (silentMillis > Math.min(SILENT_MILLIS, limitMillis)
        && hasCalledSince(source, nowMillis - silentMillis / 2)) {
      Silence before = silence;
      long since = before == null ? nowMillis - silentMillis : before.sinceMillis();
      silence = new Silence(source.id(), since);
    }
  }

  /** Entries have arrived, or none are expected. */
  void end() {
    silence = null;
  }

  /** The silence, if there is one and its source still sends heartbeats. */
  public Optional<Silence> at(CoreView view, long nowMillis) {
    return Optional.ofNullable(silence)
        .filter(
            found ->
                view.member(found.sourceId())
                    .filter(source -> hasCalledSince(source, nowMillis - GONE_MILLIS))
                    .isPresent());
  }

  private static boolean hasCalledSince(MemberView source, long millis) {
    long asked = source.contact().asked();
    return asked != MemberView.NEVER && asked >= millis;
  }
}
