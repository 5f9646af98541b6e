// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the traces of deleted files that nothing else refers to: markers, and hidden versions. */
public final class Deletions {
  static final String WAY_BACK =
      "restore the bucket as it was with --bucket-at TIME --with-later-oplog";

  private Deletions() {}

  /** A sentence for each lost manifest, and one if a bucket hides a later state than it shows. */
  public static List<String> find(BackupDirectory directory, Spans spans) throws IOException {
    List<String> present = directory.names();
    List<String> found = new ArrayList<>();
    for (Spans.Chain chain : spans.chains()) {
      if (!chain.backup().isReadable() && !present.contains(chain.name())) {
        found.add(Spans.unusable(chain.name(), chain.backup().failure().getMessage()));
      }
    }
    Optional<Spans.Chain> newest = spans.newestSound();
    if (newest.isPresent()) {
      hiddenAfter(newest.get().name(), newest.get().reach(), spans, directory.disk())
          .ifPresent(file -> found.add(directory.disk().show(file) + " was deleted; " + WAY_BACK));
    }
    return found;
  }

  /**
   * A deleted file, of which the bucket has a version, with a later state than a backup reaches.
   */
  static Optional<String> hiddenAfter(String backup, Position reach, Spans spans, BackupDisk disk)
      throws IOException {
    Optional<String> manifest =
        disk.hidden("", backup).stream()
            .flatMap(file -> BackupNames.ofManifest(file).stream())
            .filter(
                name ->
                    BackupNames.isBefore(backup, name)
                        && reach.millis() < BackupNames.latestMillis(name))
            .max(BackupNames.OLDEST_FIRST)
            .map(BackupNames::manifestOf);
    if (manifest.isPresent()) {
      return manifest;
    }
    return disk.hidden(BackupDisk.LOG_DIRECTORY, spans.lastLogFile()).stream()
        .flatMap(file -> LogSegment.named(file, 0).stream())
        .filter(file -> !reach.includes(file.namedEnd().entry()))
        .map(LogSegment::path)
        .findFirst();
  }
}
