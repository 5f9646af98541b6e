// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.backup.source.TakenBy;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes the {@link Inventory} of a directory that other tools may be changing. It remembers what it
 * has read, so a further inventory costs little more than the listings.
 *
 * <p>Pruning removes manifests before files and oplog, and a backup adds its manifest last. So the
 * oplog is listed first, and the files between two equal listings of the manifests.
 */
final class InventoryReader {
  private static final int MAX_ROUNDS = 5;

  private final BackupDirectory directory;
  private final BackupDisk disk;
  private final Map<BackupDisk.Listed, BackupManifest> manifests = new HashMap<>();
  private Map<LogSegment, LogTail> tails = Map.of();

  InventoryReader(BackupDirectory directory) {
    this.directory = directory;
    this.disk = directory.disk();
  }

  Inventory read() throws IOException {
    return read(LogSegment.listing(disk));
  }

  /** Completes a listing of the oplog. */
  Inventory read(LogSegment.Listing listed) throws IOException {
    Inventory.Log log = new Inventory.Log(listed.all(), listed.archived(), tails(listed));
    RootListing root = RootListing.of(disk);
    for (int round = 1; ; round++) {
      Inventory found = new Inventory(backups(root), directory.files(), log, root, disk::show);
      root = RootListing.of(disk);
      if (root.equals(found.root()) || round == MAX_ROUNDS) {
        return found;
      }
    }
  }

  private Map<LogSegment, LogTail> tails(LogSegment.Listing log) throws IOException {
    Map<LogSegment, LogTail> found = new HashMap<>();
    OpTime next = null;
    for (LogSegment file : log.all().reversed()) {
      if (!file.isWhole() && !log.archived().contains(file)) {
        LogTail known = tails.get(file);
        boolean isFinal = known != null && known.damage().isEmpty() && next != null;
        found.put(file, isFinal ? known : LogTail.of(file, next, directory));
      }
      next = file.after();
    }
    tails = found;
    return found;
  }

  /** The newest manifest is read each time, which also proves the key. */
  private List<Inventory.Backup> backups(RootListing root) throws IOException {
    List<String> names = root.names();
    manifests.keySet().retainAll(Set.copyOf(root.manifests().values()));
    if (!names.isEmpty()) {
      manifests.remove(root.manifests().get(names.getLast()));
    }
    Map<StoredFile, StoredFile> shared = new HashMap<>();
    manifests.values().forEach(each -> each.files().forEach(file -> shared.put(file, file)));
    List<Inventory.Backup> backups = new ArrayList<>();
    for (String name : names) {
      try {
        BackupManifest manifest = manifest(name, root.manifests().get(name), shared);
        backups.add(new Inventory.Backup(name, manifest, null, root.standsAlone(name)));
      } catch (TapdbException unreadable) {
        backups.add(new Inventory.Backup(name, null, unreadable, root.standsAlone(name)));
      }
    }
    // releases before 0.9.0 prune the oldest backups and leave their markers
    boolean hasOldTool =
        backups.stream()
            .anyMatch(each -> each.isReadable() && each.manifest().takenBy() == TakenBy.UNKNOWN);
    return backups.stream()
        .dropWhile(each -> hasOldTool && !root.manifests().containsKey(each.name()))
        .toList();
  }

  private BackupManifest manifest(
      String name, BackupDisk.Listed file, Map<StoredFile, StoredFile> shared) throws IOException {
    if (file == null) {
      throw directory.missing(BackupNames.manifestOf(name));
    }
    if (!manifests.containsKey(file)) {
      manifests.put(file, compact(directory.description(name), shared));
    }
    return manifests.get(file);
  }

  /** A year of whole manifests would not fit into the heap. */
  private static BackupManifest compact(BackupManifest of, Map<StoredFile, StoredFile> shared) {
    List<StoredFile> files =
        of.files().stream().map(file -> shared.computeIfAbsent(file, first -> first)).toList();
    return new BackupManifest(
        of.name(),
        of.takenBy(),
        of.source(),
        of.end(),
        of.content(),
        of.parts(),
        files,
        List.of(),
        Doc.EMPTY);
  }
}
