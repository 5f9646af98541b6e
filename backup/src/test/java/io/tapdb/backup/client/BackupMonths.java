// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import static io.tapdb.backup.client.ModelSource.DAY;
import static io.tapdb.backup.client.ModelSource.HOUR;
import static io.tapdb.backup.client.ModelSource.MINUTE;
import static io.tapdb.backup.client.ModelSource.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.history.SpanReport.Span;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Months of a follower and a nightly command, at times with a second follower, under bursts of
 * writes, kills and lost objects. It checks the promises that its constants name.
 */
final class BackupMonths {
  static final String RESTORES = "what is reported restores";
  static final String KEEPS = "what is to be kept is reported";
  static final String PRUNES = "nothing else stays";
  static final String NOTICES = "a loss is noticed within ten minutes";
  static final String REPAIRS = "a loss is repaired";
  static final String QUIET = "no loss is reported without one";

  private static final int MONTHS_KEPT = 2;

  private final RandomGenerator random;
  private final ModelTools tools;
  private final ModelSource source;
  private final long window;
  private final KeepRule rule;
  private final KeepRule followersRule;
  private final boolean hasCommands;

  /** From then on every moment must be restorable, as far as it is within the window. */
  private long wholeSince;

  private long lastLoss;
  private Runnable killFollower;

  BackupMonths(RandomGenerator random) {
    this.random = random;
    boolean appends = random.nextInt(3) == 0;
    tools = new ModelTools(appends);
    source = tools.source;
    source.perFile = 1000;
    window = random.nextLong(12 * HOUR, 2 * DAY);
    rule = KeepRule.of(0).and(new KeepTimes(window, 0, random.nextInt(3), MONTHS_KEPT));
    hasCommands = random.nextInt(4) > 0;
    followersRule = hasCommands && random.nextBoolean() ? KeepRule.of(0) : rule;
    tools.gatherMillis = HOUR;
    killFollower = tools.follow(followersRule);
    wholeSince = source.now;
    if (!appends && random.nextBoolean()) {
      source.advance(25 * MINUTE);
      var unused = tools.follow(followersRule);
    }
  }

  /** Returns how many losses it has caused. */
  int live(int days) throws IOException {
    int losses = 0;
    for (int day = 0; day < days; day++) {
      tools.pass(random.nextLong(2 * HOUR, 8 * HOUR));
      if (random.nextInt(12) == 0) {
        burst();
      }
      if (random.nextInt(6) == 0) {
        killFollower.run();
        tools.pass(random.nextLong(2 * HOUR));
        killFollower = tools.follow(followersRule);
      }
      tools.pass(2 * HOUR);
      if (day >= days / 2 && random.nextInt(3) == 0) {
        losses += lose() ? 1 : 0;
      }
      tools.pass(START + (day + 1) * DAY - HOUR - source.now);
      if (hasCommands) {
        tools.command(rule);
      }
      checkRestores();
      checkKept();
    }
    assertThat(tools.failures)
        .allMatch(each -> each.code() == ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS);
    return losses;
  }

  private void burst() {
    for (int i = random.nextInt(2, 7); i > 0; i--) {
      tools.write(400);
      source.advance(5 * MINUTE);
    }
  }

  /** An object of the oplog is no loss if others have its entries. */
  private boolean lose() throws IOException {
    List<String> kind = tools.store.named(List.of("2", "files/", "log/").get(random.nextInt(3)));
    String victim =
        kind.get(
            random.nextInt(random.nextBoolean() ? 0 : Math.max(0, kind.size() - 3), kind.size()));
    Spans before = tools.spans();
    if (random.nextBoolean() || tools.directory().disk().appends()) {
      tools.store.files.remove(victim);
    } else {
      tools.store.files.get(victim).archived = true;
    }
    lastLoss = source.now;
    Spans after = tools.spans();
    boolean matters =
        restorableWrites(after) < restorableWrites(before)
            || soundBackups(after) < soundBackups(before);
    checkRestores();
    source.advance(10 * MINUTE);
    // a second follower may have stored the same entries since
    if (matters && !(victim.startsWith("log/") && coversAll(tools.spans(), before))) {
      assertThat(source.reportedLoss)
          .as("%s: %s", NOTICES, victim)
          .isGreaterThanOrEqualTo(lastLoss);
    }
    wholeSince = source.now;
    tools.pass(2 * HOUR);
    assertThat(tools.spans().all())
        .as("%s: %s", REPAIRS, victim)
        .anyMatch(each -> each.covers(wholeSince) && each.covers(source.reportedStored));
    return matters;
  }

  private static boolean coversAll(Spans spans, Spans earlier) {
    return earlier.all().stream()
        .allMatch(
            old ->
                spans.all().stream()
                    .anyMatch(
                        each -> each.covers(old.fromMillis()) && each.covers(old.toMillis())));
  }

  private long restorableWrites(Spans spans) {
    return spans.all().stream()
        .mapToLong(each -> source.stateAt(each.toMillis()) - source.stateAt(each.fromMillis() - 1))
        .sum();
  }

  private static long soundBackups(Spans spans) {
    return spans.chains().stream().filter(Spans.Chain::isSound).count();
  }

  private void checkRestores() throws IOException {
    for (Span span : tools.spans().all()) {
      for (long millis :
          List.of(
              span.fromMillis(),
              span.toMillis(),
              random.nextLong(span.fromMillis(), span.toMillis() + 1))) {
        try {
          var unused = tools.restore(millis);
        } catch (TapdbException | AssertionError failed) {
          throw new AssertionError(RESTORES + ": " + Position.time(millis), failed);
        }
      }
    }
  }

  private void checkKept() throws IOException {
    List<Span> spans = tools.spans().all();
    long from = Math.max(wholeSince, source.now - window);
    assertThat(spans)
        .as("%s: %s", KEEPS, Position.time(from))
        .anyMatch(each -> each.covers(from) && each.covers(tools.storedMillis));
    if (lastLoss > 0) {
      return;
    }
    assertThat(tools.warnings).as(QUIET).isEmpty();
    assertThat(BackupCheck.run(tools.directory()).problems()).as(QUIET).isEmpty();
    assertThat(spans).as(PRUNES).hasSizeLessThanOrEqualTo(MONTHS_KEPT + rule.times().weekly() + 1);
    assertThat(spans.getLast().fromMillis())
        .as(PRUNES)
        .isGreaterThan(source.now - window - 3 * DAY);
    TreeMap<String, String> lastOfMonths = new TreeMap<>();
    tools.done.forEach(each -> lastOfMonths.put(each.name().substring(0, 7), each.name()));
    assertThat(tools.directory().names())
        .as(KEEPS)
        .containsAll(lastOfMonths.descendingMap().values().stream().limit(MONTHS_KEPT).toList());
  }
}
