// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.sync.PeerCalls;
import io.tapdb.replica.sync.SourceDamage;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The requests and pauses of one attempt. Once it has ended, their callbacks are dropped. Confined
 * to the loop.
 */
final class SourceCalls {
  /** Like all limits of {@code Peers}, it counts only while no bytes arrive. */
  static final long ANSWER_MILLIS = 30_000;

  private static final long HELLO_MILLIS = 10_000;

  /** Work that uses the backup directory. */
  interface Step {
    void run() throws IOException;
  }

  /** Handles a reply. */
  interface Reply {
    void take(Doc reply) throws IOException;
  }

  private final BackupPorts ports;
  private final PeerCalls calls;
  private final Consumer<PeerCalls.Failure> broken;
  private final BiConsumer<HostPort, String> damaged;
  private final Consumer<TapdbException> failed;
  private boolean ended;

  /**
   * Begins an attempt; at most one of the callbacks is called, once.
   *
   * @param broken called if the source does not answer as it should
   * @param damaged called if a member says that it is damaged
   * @param failed called if it is pointless to try again
   */
  SourceCalls(
      BackupPorts ports,
      Consumer<PeerCalls.Failure> broken,
      BiConsumer<HostPort, String> damaged,
      Consumer<TapdbException> failed) {
    this.ports = ports;
    this.calls = new PeerCalls(ports.peers(), ports.loop());
    this.broken = broken;
    this.damaged = damaged;
    this.failed = failed;
  }

  /** Sends a request without whose reply the attempt cannot go on. */
  void ask(HostPort to, Doc command, long timeoutMillis, Reply replied) {
    ask(to, command, timeoutMillis, replied, failure -> refused(to, failure));
  }

  void ask(
      HostPort to,
      Doc command,
      long timeoutMillis,
      Reply replied,
      Consumer<PeerCalls.Failure> refused) {
    calls.ask(
        to,
        command,
        timeoutMillis,
        reply -> run(() -> replied.take(reply)),
        failure -> run(() -> refused.accept(failure)));
  }

  /** Asks a member for its role, as a {@link SourceChoice.Greeter}. */
  void greet(HostPort host, Consumer<Doc> answered, Consumer<String> unavailable) {
    ask(
        host,
        new DocWriter().put("hello", 1).build(),
        HELLO_MILLIS,
        answered::accept,
        failure -> {
          if (isFinal(failure)) {
            refused(host, failure);
          } else {
            unavailable.accept(failure.reason());
          }
        });
  }

  /** Sends a request whose outcome does not matter. */
  void tell(HostPort to, Doc command, long timeoutMillis, Runnable then) {
    calls.ask(to, command, timeoutMillis, reply -> then.run(), failure -> then.run());
  }

  /** The same, with another form for a source that does not know one of its fields. */
  void tell(HostPort to, Doc command, Doc older, long timeoutMillis, Runnable then) {
    calls.ask(
        to,
        command,
        timeoutMillis,
        reply -> then.run(),
        failure -> {
          if (failure.code() == ErrorCode.IDL_UNKNOWN_FIELD.code()) {
            tell(to, older, timeoutMillis, then);
          } else {
            then.run();
          }
        });
  }

  /** The round trip to a source; 0 if it is not known. */
  long roundTripNanos(HostPort source) {
    return ports.peers().line(source).map(Line::roundTripNanos).orElse(0L);
  }

  void later(long millis, Step step) {
    ports.workers().schedule(millis, () -> ports.loop().execute(() -> run(step)));
  }

  /** Runs a step unless the attempt has ended. */
  void run(Step step) {
    if (ended) {
      return;
    }
    try {
      step.run();
    } catch (IOException refused) {
      fail(unwritable(ports.directory(), refused));
    } catch (TapdbException refused) {
      fail(refused);
    }
  }

  static TapdbException unwritable(BackupDirectory directory, IOException refused) {
    return new TapdbException(
        ErrorCode.OPERATION_FAILED,
        directory.disk().show("") + " cannot be written: " + refused.getMessage());
  }

  /** Whether a member has refused the user, as every other one will. */
  private static boolean isAboutUser(PeerCalls.Failure failure) {
    return failure.code() == ErrorCode.UNAUTHORIZED.code()
        || failure.code() == ErrorCode.AUTHENTICATION_FAILED.code();
  }

  /** Whether asking again is of no use: the user is refused, or the host is MongoDB. */
  static boolean isFinal(PeerCalls.Failure failure) {
    return isAboutUser(failure) || failure.code() == ErrorCode.COMMAND_NOT_SUPPORTED.code();
  }

  void refused(HostPort by, PeerCalls.Failure failure) {
    if (isAboutUser(failure)) {
      fail(
          new TapdbException(
              ErrorCode.of(failure.code()),
              by + ": " + failure.reason() + "; a backup needs a user with the role backup"));
    } else if (failure.code() == ErrorCode.COMMAND_NOT_FOUND.code()) {
      fail(
          new TapdbException(
              ErrorCode.COMMAND_NOT_FOUND,
              by + " runs a version of TapDB that cannot be backed up while it runs; upgrade it"));
    } else if (isFinal(failure)) {
      fail(new TapdbException(ErrorCode.of(failure.code()), by + ": " + failure.reason()));
    } else if (SourceDamage.isReportedBy(failure)) {
      ended = true;
      damaged.accept(by, failure.reason());
    } else {
      breakOff(failure.code(), by + ": " + failure.reason());
    }
  }

  /** Ends the attempt, because of something that may pass. */
  void breakOff(int code, String reason) {
    ended = true;
    broken.accept(new PeerCalls.Failure(code, reason));
  }

  private void fail(TapdbException why) {
    ended = true;
    failed.accept(why);
  }

  void end() {
    ended = true;
  }
}
