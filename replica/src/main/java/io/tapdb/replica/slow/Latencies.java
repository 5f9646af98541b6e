// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.bson.DocWriter;
import java.util.concurrent.atomic.LongAdder;

/** Number and total duration of operations, by kind. Thread-safe. */
public final class Latencies {
  private static final long NANOS_PER_MICRO = 1000;

  private static final class Kind {
    private final LongAdder count = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    private final LongAdder polls = new LongAdder();
    private final LongAdder pollNanos = new LongAdder();

    private void add(long took, boolean longPoll) {
      (longPoll ? polls : count).increment();
      (longPoll ? pollNanos : nanos).add(took);
    }

    private void write(String name, boolean withPolls, DocWriter into) {
      long took = nanos.sum() + (withPolls ? pollNanos.sum() : 0);
      long ops = count.sum() + (withPolls ? polls.sum() : 0);
      into.open(name).put("latency", took / NANOS_PER_MICRO).put("ops", ops).close();
    }
  }

  private final Kind reads = new Kind();
  private final Kind writes = new Kind();
  private final Kind commands = new Kind();

  void add(String command, boolean writing, long nanos, boolean longPoll) {
    Kind kind =
        switch (OperationKind.of(command, writing)) {
          case READ -> reads;
          case WRITE -> writes;
          case COMMAND -> commands;
        };
    kind.add(nanos, longPoll);
  }

  /** Writes {@code opLatencies} of {@code serverStatus}, in microseconds. */
  public void write(DocWriter into) {
    write(true, into);
  }

  /** The same without requests that wait for news, such as those of change streams. */
  public void writeWithoutLongPolls(DocWriter into) {
    write(false, into);
  }

  private void write(boolean withPolls, DocWriter into) {
    reads.write("reads", withPolls, into);
    writes.write("writes", withPolls, into);
    commands.write("commands", withPolls, into);
  }
}
