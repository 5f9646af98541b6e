// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.BackupCheck;
import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.Deletions;
import io.tapdb.backup.client.Spans;
import io.tapdb.backup.source.BackupManifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Checks a backup directory, and says what it covers and what is damaged.
 *
 * @param isLocal whether each backup reads its files, and so finds the damage by itself
 */
record Checking(BackupDirectory directory, boolean isLocal, Terminal terminal) {
  /** Returns whether all is well. */
  boolean run() throws IOException {
    long begun = System.nanoTime();
    AtomicLong read = new AtomicLong();
    BackupCheck check;
    try (Bar bar = terminal.bar(BackupCheck.bytes(directory))) {
      check = BackupCheck.run(directory, bytes -> bar.moveTo(read.addAndGet(bytes)));
      bar.finish();
    }
    check.backups().forEach(each -> terminal.say(line(each)));
    if (!check.backups().isEmpty()) {
      terminal.say("Timeline:");
      Timeline.lines(check.backups().stream().map(Timeline.Point::of).toList())
          .forEach(terminal::say);
    }
    if (directory.hasUnfinished()) {
      terminal.say("A later backup was begun and is not complete");
    }
    List<String> problems = new ArrayList<>(check.problems());
    problems.addAll(Deletions.find(directory, Spans.of(directory)));
    problems.forEach(terminal::warn);
    terminal.say(
        "Checked "
            + HumanReadable.bytes(read.get())
            + " in "
            + HumanReadable.seconds(System.nanoTime() - begun)
            + ": "
            + (problems.isEmpty()
                ? "no damage"
                : HumanReadable.count(problems.size(), "problem")
                    + (isLocal ? ". The" : ". Delete the damaged objects in files/; then the")
                    + " next backup fetches again what the source still has"));
    return problems.isEmpty();
  }

  private static String line(BackupCheck.Checked checked) {
    BackupManifest backup = checked.backup();
    long millis = backup.end().millis();
    return backup.name()
        + (checked.sound() ? ": complete, " : ": DAMAGED, ")
        + HumanReadable.source(backup)
        + ", "
        + HumanReadable.count(backup.content().collections(), "collection")
        + ", "
        + HumanReadable.bytes(backup.bytes())
        + ", as of "
        + HumanReadable.time(millis)
        + (checked.reachMillis() > millis
            ? ", any moment up to " + HumanReadable.time(checked.reachMillis())
            : "");
  }
}
