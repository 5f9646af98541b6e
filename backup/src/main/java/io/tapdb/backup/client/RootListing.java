// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The manifests of a backup directory, and the markers beside them. A marker is an empty file that
 * tells what was removed on purpose from what was lost.
 *
 * @param manifests by the names of their backups
 * @param completed the backups that were completed and have not been pruned
 * @param pruned backups before which the oplog was pruned, although older backups stay
 * @param held whether nothing may be pruned
 */
record RootListing(
    Map<String, BackupDisk.Listed> manifests,
    NavigableSet<String> completed,
    NavigableSet<String> pruned,
    boolean held) {
  static final String COMPLETE = "COMPLETE-";
  static final String PRUNED = "PRUNED-";
  static final String HOLD = "HOLD";

  private static final Pattern MARKER =
      Pattern.compile("(" + COMPLETE + "|" + PRUNED + ")(" + BackupNames.PATTERN + ")");

  static RootListing of(BackupDisk disk) throws IOException {
    List<BackupDisk.Listed> files = new ArrayList<>();
    disk.listAll("", files::add);
    RootListing root =
        new RootListing(
            new TreeMap<>(),
            new TreeSet<>(BackupNames.OLDEST_FIRST),
            new TreeSet<>(BackupNames.OLDEST_FIRST),
            files.stream().anyMatch(file -> file.name().equals(HOLD)));
    for (BackupDisk.Listed file : files) {
      Matcher marker = MARKER.matcher(file.name());
      if (marker.matches()) {
        (marker.group(1).equals(COMPLETE) ? root.completed : root.pruned).add(marker.group(2));
      } else {
        BackupNames.ofManifest(file.name()).ifPresent(name -> root.manifests.put(name, file));
      }
    }
    return root;
  }

  /** The backups that are there or should be, oldest first. */
  List<String> names() {
    NavigableSet<String> all = new TreeSet<>(completed);
    all.addAll(manifests.keySet());
    return List.copyOf(all);
  }

  /** Whether a backup is kept for its own moment only, without the oplog after it. */
  boolean standsAlone(String name) {
    return pruned.higher(name) != null;
  }
}
