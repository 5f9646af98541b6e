// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import io.tapdb.replica.port.NodeLog;
import java.util.function.Consumer;

/** A log that also shows its lines to a listener, on the thread that writes them. */
public final class LogTap implements NodeLog {
  private final NodeLog to;
  private volatile Consumer<Event> listener = line -> {};

  public LogTap(NodeLog to) {
    this.to = to;
  }

  public void listen(Consumer<Event> newListener) {
    listener = newListener;
  }

  @Override
  public void write(Event event) {
    to.write(event);
    listener.accept(event);
  }
}
