// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.document.TapdbException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * What a backup directory holds, as its listings and manifests tell. {@link Spans} and {@link
 * PrunePlan} are computed from it.
 *
 * @param backups oldest first
 * @param files those that backups share, by their names in the subdirectory
 * @param shown how messages refer to a file
 */
record Inventory(
    List<Backup> backups,
    Map<String, BackupDisk.Listed> files,
    Log log,
    RootListing root,
    UnaryOperator<String> shown) {

  /**
   * A backup that is there or should be.
   *
   * @param manifest without its details; null if it cannot be read
   * @param failure why it cannot; otherwise null
   * @param alone whether the oplog after it may have been pruned
   */
  record Backup(String name, BackupManifest manifest, TapdbException failure, boolean alone) {
    boolean isReadable() {
      return manifest != null;
    }

    Backup withoutOplog() {
      return new Backup(name, manifest, failure, true);
    }
  }

  /**
   * The followed oplog.
   *
   * @param all its files, as {@link LogSegment#all} sorts them
   * @param archived those in a storage class that cannot be read
   * @param tails the ends of those that do not have them in their names
   */
  record Log(List<LogSegment> all, Set<LogSegment> archived, Map<LogSegment, LogTail> tails) {
    /** The files that can be read and add something to those before them. */
    List<LogSegment> usable() {
      return LogSegment.needed(
          all.stream()
              .filter(each -> !archived.contains(each) && !(each.isWhole() && each.bytes() == 0))
              .toList());
    }

    LogTail tailOf(LogSegment file) {
      return file.isWhole() ? new LogTail(file.namedEnd(), "") : tails.get(file);
    }
  }

  /** Why a file cannot be read; empty if the listing shows no reason. */
  static Optional<String> defect(StoredFile file, Map<String, BackupDisk.Listed> files) {
    BackupDisk.Listed listed = files.get(file.storedName());
    if (listed == null) {
      return Optional.of("is missing");
    }
    if (!listed.readable()) {
      return Optional.of("is in an archive storage class");
    }
    return listed.bytes() == file.bytes()
        ? Optional.empty()
        : Optional.of("is damaged: it has " + listed.bytes() + " bytes instead of " + file.bytes());
  }

  /** The files that a restore of a backup needs and cannot read. */
  static List<StoredFile> lacking(BackupManifest backup, Map<String, BackupDisk.Listed> files) {
    return backup.files().stream()
        .filter(file -> !file.isDispensable() && defect(file, files).isPresent())
        .toList();
  }
}
