// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import java.util.concurrent.TimeUnit;

/**
 * The memory of one long message, from its first bytes until its request has begun. The rest of the
 * message is not taken before it is admitted. Confined to the connection's event loop, except that
 * a complete one may be ended on any thread.
 */
public final class Arrival {
  /** Longer messages need one. */
  public static final int SHORT_BYTES = 64 * 1024;

  /** How long a message may stand still while others of its socket take the bandwidth. */
  private static final long OVERTAKEN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final long PRESS_MILLIS = 250;

  /** A message that has pressed so often is overdue. */
  private static final int PATIENT_PRESSES = 8;

  private final ConnectionAccount account;
  private final ConnectionMemory connection;
  private final long bytes;
  private final Runnable onAdmitted;
  private final Progress progress;
  private int presses;
  private volatile boolean overdue;
  private volatile boolean admitted;
  private volatile boolean complete;
  private volatile boolean ofMember;

  Arrival(ConnectionAccount account, ConnectionMemory connection, long bytes, Runnable onAdmitted) {
    this.account = account;
    this.connection = connection;
    this.bytes = Math.min(bytes, account.maxMessageBytes());
    this.onAdmitted = onAdmitted;
    this.progress = new Progress(account::nanos);
  }

  long bytes() {
    return bytes;
  }

  ConnectionMemory connection() {
    return connection;
  }

  /** Asks for the memory; a member's message gets it without asking. */
  void begin() {
    connection.countArrivals(1, 0);
    ofMember = connection.isOfMember();
    if (ofMember) {
      connection.reservation().growAnyway(bytes);
    }
    if (ofMember || account.begin(this)) {
      noteAdmitted();
    } else {
      pressLater();
    }
  }

  /** Takes the memory for a message that is here already. */
  void beginComplete() {
    complete = true;
    account.admitAnyway(this);
  }

  private void pressLater() {
    connection.later(
        PRESS_MILLIS,
        () -> {
          if (!admitted && !complete) {
            overdue = ++presses >= PATIENT_PRESSES;
            account.press(this);
            pressLater();
          }
        });
  }

  /** Whether it has waited for seconds, as it does behind a slow upload. */
  boolean isOverdue() {
    return overdue;
  }

  /** Called on any thread when a waiting message has got its memory. */
  void admit() {
    connection.soon(
        () -> {
          if (!complete) {
            noteAdmitted();
            onAdmitted.run();
          }
        });
  }

  private void noteAdmitted() {
    // the client is not to blame for a wait
    progress.restart();
    connection.sending().restart();
    admitted = true;
    connection.countArrivals(-1, 1);
  }

  public boolean isAdmitted() {
    return admitted;
  }

  /** Records that more of the message has come. */
  public void received(int more) {
    progress.add(more);
    connection.sending().add(more);
  }

  boolean isStalled() {
    return admitted
        && !complete
        && (connection.sending().hasStalled() || progress.hasStalledFor(OVERTAKEN_NANOS));
  }

  /** Records that nothing more of it is awaited; it keeps its memory. */
  public void complete() {
    if (!complete) {
      complete = true;
      connection.countArrivals(admitted ? 0 : -1, admitted ? -1 : 0);
    }
  }

  /** Gives the memory back, or leaves the queue. */
  public void end() {
    complete();
    if (ofMember) {
      ofMember = false;
      connection.reservation().shrink(bytes);
    } else {
      account.end(this);
    }
  }
}
