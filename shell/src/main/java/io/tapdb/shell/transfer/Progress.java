// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.shell.cli.Terminals;
import io.tapdb.shell.cli.WindowSize;
import io.tapdb.shell.print.Plural;
import io.tapdb.shell.transfer.ProgressLine.Unit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;

/** A progress bar with speed and remaining time, as wide as the terminal. */
public final class Progress implements AutoCloseable {
  private static final int INTERVAL_MILLIS = 200;
  private static final String CLEAR_REST = "\u001b[K";

  private final ProgressBar bar;
  private final LongSupplier position;
  private final AtomicBoolean closed = new AtomicBoolean();

  private Progress(ProgressBar bar, LongSupplier position) {
    this.bar = bar;
    this.position = position;
  }

  /** Shows nothing. */
  static Progress none() {
    return new Progress(null, () -> 0);
  }

  /** Shows the progress in bytes of a file, if messages go to a terminal. */
  static Progress ofBytes(String task, long bytes, LongSupplier position) {
    Unit unit = bytes < 10 << 20 ? new Unit("KiB", 1 << 10) : new Unit("MiB", 1 << 20);
    return of(task, bytes, unit, position);
  }

  /** Shows the progress in documents, if messages go to a terminal. */
  public static Progress ofDocuments(String task, long documents, LongSupplier position) {
    return of(task, documents, new Unit("documents", 1), position);
  }

  private static Progress of(String task, long end, Unit unit, LongSupplier position) {
    if (!Terminals.isError()) {
      return none();
    }
    ProgressBarBuilder builder =
        new ProgressBarBuilder()
            .setInitialMax(end)
            .setUpdateIntervalMillis(INTERVAL_MILLIS)
            .setConsumer(new Line())
            .setRenderer(
                (state, width) ->
                    new ProgressLine(
                            task,
                            state.getCurrent(),
                            end,
                            state.getTotalElapsed(),
                            unit,
                            state.getExtraMessage())
                        .text(width));
    return new Progress(builder.build(), position);
  }

  /** Updates the position, and the number of documents next to it. */
  void update(long documents) {
    if (bar != null) {
      bar.stepTo(position.getAsLong());
      bar.setExtraMessage(Plural.of(documents, "document"));
    }
  }

  /** Updates the position. */
  public void update() {
    if (bar != null) {
      bar.stepTo(position.getAsLong());
    }
  }

  /** Ends the line of the bar; does nothing if that has been done. */
  @Override
  public void close() {
    if (bar != null && closed.compareAndSet(false, true)) {
      bar.stepTo(position.getAsLong());
      bar.close();
    }
  }

  /** A line on standard error that is written again and again. */
  private static final class Line extends ConsoleProgressBarConsumer {
    Line() {
      super(System.err);
    }

    @Override
    public int getMaxRenderedLength() {
      // the last column stays empty, because some terminals would begin another line
      return WindowSize.now().columns() - 1;
    }

    @Override
    public void accept(String line) {
      System.err.print("\r" + line + CLEAR_REST);
    }
  }
}
