// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.engine.store.StableStoreImport;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Compares files from an earlier attempt with those of the source, by checksums of their parts, and
 * drops what differs. A file with the same name and content need not be sent again, whichever
 * source it came from.
 *
 * <p>Confined to one executor.
 */
final class CopyCheck {
  private static final long ANSWER_MILLIS = 30_000;

  private final PeerCalls calls;
  private final HostPort source;
  private final CheckpointRequests.Opened opened;
  private final StableStoreImport target;
  private final Deque<CheckpointRequests.Part> parts = new ArrayDeque<>();
  private final Map<String, Long> kept = new HashMap<>();

  CopyCheck(
      PeerCalls calls, HostPort source, CheckpointRequests.Opened opened, StableStoreImport target)
      throws IOException {
    this.calls = calls;
    this.source = source;
    this.opened = opened;
    this.target = target;
    Map<String, Long> left = new HashMap<>(target.files());
    for (ChunkQueue.File file : opened.files()) {
      Long have = left.remove(file.name());
      if (have != null && have > file.bytes()) {
        target.keep(file.name(), file.bytes());
        have = file.bytes();
      }
      split(file.name(), have == null ? 0 : have);
    }
    for (String unwanted : left.keySet()) {
      target.keep(unwanted, 0);
    }
  }

  private void split(String file, long have) {
    for (long at = 0; at < have; at += CheckpointRequests.MAX_DIGESTED_BYTES) {
      int bytes = (int) Math.min(CheckpointRequests.MAX_DIGESTED_BYTES, have - at);
      parts.add(new CheckpointRequests.Part(file, at, bytes));
    }
  }

  /** How many bytes of a file can be kept, as far as it has been compared. */
  long kept(String file) {
    return kept.getOrDefault(file, 0L);
  }

  /** How many bytes of all files can be kept so far. */
  long keptBytes() {
    return kept.values().stream().mapToLong(each -> each).sum();
  }

  /** Receives progress and the outcome. */
  interface Listener {
    /** Another part of that file has been compared. */
    void moved(String file);

    void checked();

    void broken(PeerCalls.Failure why);

    void failed(IOException why);
  }

  /** Begins, or resumes after an interruption. */
  void go(Listener listener) {
    CheckpointRequests.Part part = parts.peek();
    if (part == null) {
      listener.checked();
      return;
    }
    byte[] own;
    try {
      own =
          ChunkDigest.of(
              part, (offset, into, bytes) -> target.read(part.file(), offset, into, 0, bytes));
    } catch (IOException unreadable) {
      listener.failed(unreadable);
      return;
    }
    Consumer<Doc> received =
        reply -> {
          try {
            take(part, CheckpointRequests.isDigest(reply, own));
          } catch (IOException refused) {
            listener.failed(refused);
            return;
          }
          listener.moved(part.file());
          go(listener);
        };
    calls.ask(
        source,
        CheckpointRequests.digest(opened.id(), part),
        ANSWER_MILLIS,
        received,
        listener::broken);
  }

  private void take(CheckpointRequests.Part part, boolean same) throws IOException {
    if (same) {
      parts.remove();
      kept.merge(part.file(), (long) part.bytes(), Long::sum);
    } else {
      parts.removeIf(each -> each.file().equals(part.file()));
      target.keep(part.file(), part.offset());
    }
  }
}
