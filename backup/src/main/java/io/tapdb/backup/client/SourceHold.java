// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupRequests;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.sync.PeerCalls;
import java.util.List;

/**
 * Keeps a backup open at its source for as long as its attempt lasts, and lets the attempt outlast
 * a connection that breaks. Confined to the loop.
 */
final class SourceHold {
  /** The source releases a backup that nobody asks for in ten minutes. */
  private static final long KEEP_MILLIS = 60_000;

  /** Short, since it delays the search for another member if the source is gone. */
  private static final long PROBE_MILLIS = 2000;

  private static final int MAX_REPEATS = 3;

  private final SourceCalls calls;
  private final HostPort source;

  /** Asks for no bytes of the backup; null if it has no file. */
  private final Doc touch;

  SourceHold(SourceCalls calls, HostPort source, BackupRequests.Opened opened) {
    this.calls = calls;
    this.source = source;
    List<StoredFile> files = opened.description().files();
    this.touch = files.isEmpty() ? null : BackupRequests.read(opened.id(), files.getFirst(), 0, 0);
  }

  /** The source does not see the tool work while it verifies, or while bytes are on the line. */
  void keep() {
    if (touch != null) {
      calls.later(
          KEEP_MILLIS,
          () -> {
            calls.tell(source, touch, SourceCalls.ANSWER_MILLIS, () -> {});
            keep();
          });
    }
  }

  /**
   * Asks for a part of the backup. If no reply comes but the backup is still open, it asks again: a
   * new attempt would fetch the oplog and the current file from their start.
   */
  void ask(Doc command, SourceCalls.Reply replied) {
    ask(command, replied, MAX_REPEATS);
  }

  private void ask(Doc command, SourceCalls.Reply replied, int repeats) {
    calls.ask(
        source,
        command,
        SourceCalls.ANSWER_MILLIS,
        replied,
        failure -> failed(failure, repeats, () -> ask(command, replied, repeats - 1)));
  }

  private void failed(PeerCalls.Failure failure, int repeats, Runnable again) {
    if (failure.code() != 0 || repeats == 0 || touch == null) {
      calls.refused(source, failure);
    } else {
      calls.ask(
          source, touch, PROBE_MILLIS, open -> again.run(), gone -> calls.refused(source, failure));
    }
  }
}
