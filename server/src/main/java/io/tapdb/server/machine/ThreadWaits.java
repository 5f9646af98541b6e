// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.machine;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Adds up how long the threads of the process have waited for a CPU. The kernel counts that for
 * each thread, and forgets it with the thread; these totals never fall.
 */
final class ThreadWaits {
  /** The waits of a thread, or of all. */
  record Waits(long nanos, long timeslices) {
    private static final Waits NONE = new Waits(0, 0);
  }

  private final Path tasks;
  private Map<String, Waits> byThread = Map.of();
  private Waits total = Waits.NONE;

  ThreadWaits(Path tasks) {
    this.tasks = tasks;
  }

  /** The totals; empty if the kernel keeps no such statistics. */
  Optional<Waits> read() {
    Map<String, Waits> now = ofThreads();
    if (now.isEmpty()) {
      return Optional.empty();
    }
    now.forEach((thread, waits) -> add(waits, byThread.getOrDefault(thread, Waits.NONE)));
    byThread = now;
    return Optional.of(total);
  }

  private void add(Waits now, Waits known) {
    // a new thread may have got the id of one that has ended
    boolean isSame = now.nanos >= known.nanos && now.timeslices >= known.timeslices;
    Waits before = isSame ? known : Waits.NONE;
    total =
        new Waits(
            total.nanos + now.nanos - before.nanos,
            total.timeslices + now.timeslices - before.timeslices);
  }

  private Map<String, Waits> ofThreads() {
    Map<String, Waits> found = new HashMap<>();
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
      for (Path each : threads) {
        String id = each.getFileName().toString();
        List<String> words = KernelFile.read(each.resolve("schedstat")).words();
        OptionalLong nanos = KernelFile.number(words, 1);
        // a kernel that does not count shows zeros
        long timeslices = KernelFile.number(words, 2).orElse(0);
        if (nanos.isPresent() && timeslices > 0) {
          found.put(id, new Waits(nanos.getAsLong(), timeslices));
        } else if (byThread.containsKey(id)) {
          // or all its waits would be counted again after one read has failed
          found.put(id, byThread.get(id));
        }
      }
    } catch (IOException | DirectoryIteratorException absent) {
      return Map.of();
    }
    return found;
  }
}
