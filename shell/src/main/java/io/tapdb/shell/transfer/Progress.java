// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.cli.Terminals;
import io.tapdb.shell.cli.WindowSize;
import io.tapdb.shell.print.Plural;
import io.tapdb.shell.transfer.ProgressLine.Unit;
import java.time.Duration;
import java.util.function.LongSupplier;

/** A progress bar with speed and remaining time, as wide as the terminal. Thread-safe. */
public final class Progress implements AutoCloseable {
  private static final long REDRAW_MILLIS = 200;
  private static final String CLEAR_REST = "\u001b[K";

  private final String task;
  private final long end;
  private final Unit unit;
  private final LongSupplier position;
  private final long begun = System.nanoTime();
  private long reached;
  private boolean isShown;
  private String more = "";

  private Progress(String task, long end, Unit unit, LongSupplier position) {
    this.task = task;
    this.end = end;
    this.unit = unit;
    this.position = position;
  }

  /** Shows nothing. */
  static Progress none() {
    return new Progress("", 0, null, () -> 0);
  }

  /** Shows the progress in bytes of a file, if messages go to a terminal. */
  static Progress ofBytes(String task, long bytes, LongSupplier position) {
    Unit unit = bytes < 10 << 20 ? new Unit("KiB", 1 << 10) : new Unit("MiB", 1 << 20);
    return new Progress(task, bytes, unit, position).show();
  }

  /** Shows the progress in documents, if messages go to a terminal. */
  public static Progress ofDocuments(String task, long documents, LongSupplier position) {
    return new Progress(task, documents, new Unit("documents", 1), position).show();
  }

  private synchronized Progress show() {
    isShown = Terminals.isError();
    if (isShown) {
      update();
      Thread.ofPlatform().daemon().name("progress").start(this::redrawUntilClosed);
    }
    return this;
  }

  /** Speed and remaining time also change while a transfer stalls. */
  private synchronized void redrawUntilClosed() {
    try {
      while (isShown) {
        draw();
        wait(REDRAW_MILLIS);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /** Updates the position, and the number of documents next to it. */
  synchronized void update(long documents) {
    if (isShown) {
      more = Plural.of(documents, "document");
      update();
    }
  }

  /** Updates the position. */
  public synchronized void update() {
    if (isShown) {
      reached = position.getAsLong();
    }
  }

  private void draw() {
    ProgressLine line =
        new ProgressLine(
            task, reached, end, Duration.ofNanos(System.nanoTime() - begun), unit, more);
    // the last column stays empty, because some terminals would begin another line
    System.err.print("\r" + line.text(WindowSize.now().columns() - 1) + CLEAR_REST);
  }

  /** Ends the line of the bar; does nothing if that has been done. */
  @Override
  public synchronized void close() {
    if (isShown) {
      update();
      isShown = false;
      draw();
      System.err.println();
    }
  }
}
