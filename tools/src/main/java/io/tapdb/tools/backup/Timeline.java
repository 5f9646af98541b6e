// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.BackupCheck;
import io.tapdb.backup.source.BackupManifest;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws the backups of a directory, the stretches that {@code --until} can restore, and the gaps.
 */
final class Timeline {
  private static final int TIME_CHARS = "2026-12-21T15:00:12.318Z".length();

  /**
   * One backup.
   *
   * @param written when its last entry was written; it restores any moment from then on
   * @param moment the time as of which it is
   * @param reach up to when the followed oplog continues it
   */
  record Point(String name, boolean sound, long written, long moment, long reach) {
    static Point of(BackupCheck.Checked checked) {
      BackupManifest backup = checked.backup();
      return new Point(
          backup.name(),
          checked.sound(),
          backup.end().writtenMillis(),
          backup.end().millis(),
          checked.reachMillis());
    }
  }

  private Timeline() {}

  /** The lines for backups, oldest first. A restore uses the newest sound one before its moment. */
  static List<String> lines(List<Point> backups) {
    List<String> lines = new ArrayList<>();
    long reach = Long.MIN_VALUE;
    for (int i = 0; i < backups.size(); i++) {
      Point backup = backups.get(i);
      Point next = i + 1 < backups.size() ? backups.get(i + 1) : null;
      lines.add(at(backup.moment, (backup.sound ? "backup " : "DAMAGED backup ") + backup.name));
      reach = backup.sound ? backup.reach : reach;
      long covered = Math.max(reach, backup.moment);
      if (next != null && reach >= (next.sound ? next.written : next.moment)) {
        lines.add(stretch("|", "any moment of ", next.moment - backup.moment));
        continue;
      }
      if (covered > backup.moment) {
        lines.add(stretch("|", "any moment of ", covered - backup.moment));
        lines.add(at(covered, "end of the oplog"));
      }
      if (next != null) {
        lines.add(stretch(":", "GAP of ", next.moment - covered));
      }
    }
    return lines;
  }

  private static String at(long millis, String event) {
    String time = HumanReadable.time(millis);
    return "  " + time + " ".repeat(Math.max(0, TIME_CHARS - time.length())) + "  * " + event;
  }

  private static String stretch(String mark, String what, long millis) {
    return " ".repeat(TIME_CHARS + 4) + mark + "   " + what + duration(Math.max(0, millis));
  }

  static String duration(long millis) {
    long minutes = millis / 60_000;
    if (minutes == 0) {
      return HumanReadable.seconds(millis * 1_000_000);
    }
    if (minutes < 60) {
      return minutes + " min " + millis / 1000 % 60 + " s";
    }
    long hours = minutes / 60;
    return hours < 48
        ? hours + " h " + minutes % 60 + " min"
        : hours / 24 + " d " + hours % 24 + " h";
  }
}
