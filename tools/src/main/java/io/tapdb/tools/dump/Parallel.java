// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.shell.load.Senders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;

/** Works on a few collections at a time. */
final class Parallel {
  /** The work on one of them. */
  interface Work<T> {
    void on(T item) throws IOException;
  }

  private Parallel() {}

  /** Begins nothing more after a failure, and throws it when what has begun has ended. */
  static <T> void each(Collection<T> items, Work<T> work) throws IOException {
    try (Senders senders = new Senders(Integer.MAX_VALUE)) {
      items.forEach(item -> senders.lane().add(1, () -> attempt(item, work)));
      senders.await();
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  private static <T> void attempt(T item, Work<T> work) {
    try {
      work.on(item);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
