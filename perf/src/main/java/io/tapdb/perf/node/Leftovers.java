// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.node;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/** The processes and directories that an interrupted benchmark would leave behind. */
public final class Leftovers {
  private static final Deque<Closeable> OPEN = new ConcurrentLinkedDeque<>();

  private Leftovers() {}

  /** Notes a directory, or a server that is no child of this process. */
  public static void add(Closeable open) {
    OPEN.push(open);
  }

  /** Notes that it has been closed. */
  public static void remove(Closeable closed) {
    OPEN.remove(closed);
  }

  /** Kills the children of this process, and closes what is still open, the newest first. */
  public static void clear() {
    List<ProcessHandle> children = ProcessHandle.current().descendants().toList();
    children.forEach(ProcessHandle::destroyForcibly);
    for (Closeable open : OPEN) {
      try {
        open.close();
      } catch (IOException | UncheckedIOException failed) {
        System.err.println("bench: could not clean up: " + failed);
      }
    }
  }
}
