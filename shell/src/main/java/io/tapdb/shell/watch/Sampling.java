// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.watch;

import io.tapdb.driver.TapUri;
import io.tapdb.shell.cli.Connection;
import io.tapdb.shell.cli.LoginOptions;
import io.tapdb.shell.cli.Secrets;
import io.tapdb.shell.cli.WaitingNotice;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code stat} and {@code top}: server, interval and duration. */
public final class Sampling {
  private static final int MILLIS_BETWEEN_ATTEMPTS = 100;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "URI",
      description = "server to connect to (default: " + Connection.DEFAULT_URI + ")")
  private String uri = Connection.DEFAULT_URI;

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      description = "interval between samples (default: 1)")
  private double interval = 1;

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "stops after this many samples (default: never)")
  private long count = Long.MAX_VALUE;

  @Mixin private LoginOptions login = new LoginOptions();

  private TapUri target;

  /** Waits between two samples. */
  @FunctionalInterface
  interface Pause {
    /** Waits for so long; returns false if the user wants no further sample. */
    boolean pause(long millis) throws InterruptedException;
  }

  /** Asks for the password, if one is needed, before a tool takes over the terminal. */
  boolean prepare() {
    try {
      target();
      return true;
    } catch (IllegalArgumentException invalid) {
      System.err.println("tapdb: cannot connect: " + invalid.getMessage());
      return false;
    }
  }

  /** Takes samples periodically and passes them on, starting with the second. */
  int run(String tool, BiConsumer<WatchedSet, Map<String, MemberActivity>> view) {
    return run(
        tool,
        view,
        millis -> {
          TimeUnit.MILLISECONDS.sleep(millis);
          return true;
        });
  }

  /** The same with another way to wait between two samples. */
  int run(String tool, BiConsumer<WatchedSet, Map<String, MemberActivity>> view, Pause pause) {
    try (WatchedSet set = new WatchedSet(target(), tool)) {
      if (!answers(set)) {
        System.err.println("tapdb: cannot connect: " + whyNot(set));
        return Connection.CANNOT_CONNECT;
      }
      for (long i = 0; i < count; i++) {
        if (!pause.pause(Math.max(100, Math.round(interval * 1000)))) {
          return 0;
        }
        view.accept(set, set.sample());
      }
      return 0;
    } catch (IllegalArgumentException noUri) {
      System.err.println("tapdb: cannot connect: " + noUri.getMessage());
      return Connection.CANNOT_CONNECT;
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }

  /** The URI with login and TLS. The first call may ask for the password. */
  private TapUri target() {
    if (target == null) {
      target = login.applyTo(uri);
    }
    return target;
  }

  private String whyNot(WatchedSet set) {
    return set.refusal()
        .orElse(
            "nobody answers at "
                + Secrets.masked(uri)
                + Connection.ADVICE
                + set.tlsProblem().map(why -> " " + why).orElse(""));
  }

  /** Takes samples until a member answers; returns whether one did in time and accepts the user. */
  private boolean answers(WatchedSet set) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Connection.timeoutMillis(uri));
    WaitingNotice notice = WaitingNotice.about(TapUri.parse(uri).hosts());
    try {
      while (set.sample().values().stream().allMatch(MemberActivity::isSilent)) {
        if (System.nanoTime() - end > 0 || set.refusal().isPresent()) {
          return false;
        }
        TimeUnit.MILLISECONDS.sleep(MILLIS_BETWEEN_ATTEMPTS);
      }
    } finally {
      notice.cancel();
    }
    return true;
  }
}
