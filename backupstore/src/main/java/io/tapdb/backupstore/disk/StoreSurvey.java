// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.disk;

import io.tapdb.backup.client.BackupDisk;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.backupstore.cipher.KeyRing;
import io.tapdb.backupstore.objects.ObjectHistory;
import io.tapdb.backupstore.objects.ObjectStore;
import io.tapdb.document.TapdbException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What a store tells beyond names and lengths: which objects are archived, and which were deleted
 * or overwritten. Confined to one thread, but any may list the oplog.
 */
final class StoreSurvey {
  /** An oplog has too many objects to ask for each whether it is thawed. */
  private static final int LOG_OBJECTS_PER_PROBE = 100;

  private static final Comparator<ObjectHistory> OLDEST_FIRST =
      Comparator.comparingLong(StoreSurvey::storedAt)
          .thenComparingInt(each -> each.name().length())
          .thenComparing(ObjectHistory::name);

  private final ObjectStore store;
  private final boolean countsThawed;
  private final Consumer<String> warn;
  private final Set<String> warned = new HashSet<>();
  private final Set<String> archivedFiles = new HashSet<>();
  private final Set<String> rewrittenFiles = new HashSet<>();

  /**
   * A survey that has asked nothing yet.
   *
   * @param countsThawed whether an archived object is readable while it is thawed. That lasts for
   *     some days, which is enough for a restore but not for a new backup.
   */
  StoreSurvey(ObjectStore store, boolean countsThawed, Consumer<String> warn) {
    this.store = store;
    this.countsThawed = countsThawed;
    this.warn = warn;
  }

  /** See {@link BackupDisk#listAll}. */
  void list(String directory, Consumer<BackupDisk.Listed> each) throws IOException {
    if (directory.equals(StoredFile.DIRECTORY)) {
      archivedFiles.clear();
    }
    Probe probe = new Probe(directory);
    try {
      store.list(
          directory,
          entry -> {
            if (entry.archived() && directory.equals(StoredFile.DIRECTORY)) {
              archivedFiles.add(entry.name());
            }
            boolean readable = !entry.archived() || (countsThawed && probe.isThawed(entry.name()));
            each.accept(
                new BackupDisk.Listed(entry.name(), entry.bytes(), entry.millis(), readable));
          });
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
  }

  /** Whether the last list of the files had this one as archived. */
  boolean isArchived(StoredFile file) {
    return archivedFiles.contains(file.storedName());
  }

  /** See {@link BackupDisk#hidden}. */
  List<String> hidden(String directory, String after) throws IOException {
    List<String> names = new ArrayList<>();
    histories(
        directory,
        after,
        each -> {
          if (each.isDeleted()) {
            names.add(each.name());
          }
        });
    return names;
  }

  /** Looks for the files that were stored more than once, perhaps by somebody else. */
  void findRewritten() throws IOException {
    rewrittenFiles.clear();
    histories(
        StoredFile.DIRECTORY,
        "",
        each -> {
          if (!each.isDeleted() && each.versions().size() > 1) {
            rewrittenFiles.add(each.name());
          }
        });
  }

  /** Whether {@link #findRewritten} has found that file. */
  boolean isRewritten(StoredFile file) {
    return rewrittenFiles.contains(file.storedName());
  }

  /**
   * Warns of what pruning never does, and shows the way back: a backup was deleted or overwritten
   * while it was the newest, or the key was.
   */
  void warnOfTampering() throws IOException {
    List<ObjectHistory> backups = restorable("", ObjectNames::isManifest);
    if (backups.isEmpty()) {
      return;
    }
    backups.sort(OLDEST_FIRST);
    for (int place = 0; place < backups.size(); place++) {
      ObjectHistory backup = backups.get(place);
      long followedAt =
          place + 1 < backups.size() ? storedAt(backups.get(place + 1)) : Long.MAX_VALUE;
      if (!isIntact(backup) && wasChangedBefore(backup, followedAt)) {
        warnOfLoss(backup.name(), backup);
      }
    }
    List<ObjectHistory> keys = restorable(KeyRing.DIRECTORY, KeyRing::isKey);
    if (isIntact(backups.getLast())
        && !keys.isEmpty()
        && keys.stream().noneMatch(StoreSurvey::isIntact)) {
      warnOfLoss(KeyRing.DIRECTORY + "/" + keys.getLast().name(), backups.getLast());
    }
  }

  private void warnOfLoss(String object, ObjectHistory backup) {
    warnOnce(
        store.show(object)
            + " was deleted or overwritten, but the bucket has its versions; tapdb restore reads them with --bucket-at "
            + Instant.ofEpochMilli(storedAt(backup))
            + " --with-later-oplog");
  }

  private static boolean wasChangedBefore(ObjectHistory history, long millis) {
    return history.deletions().stream().anyMatch(each -> each < millis)
        || history.versions().stream().filter(each -> each.millis() < millis).count() > 1;
  }

  private List<ObjectHistory> restorable(String directory, Predicate<String> names)
      throws IOException {
    List<ObjectHistory> found = new ArrayList<>();
    histories(
        directory,
        "",
        each -> {
          if (names.test(each.name()) && !each.versions().isEmpty()) {
            found.add(each);
          }
        });
    return found;
  }

  private static long storedAt(ObjectHistory history) {
    return history.versions().getLast().millis();
  }

  private static boolean isIntact(ObjectHistory history) {
    return !history.isDeleted()
        && Objects.equals(history.versions().getFirst().tag(), history.versions().getLast().tag());
  }

  private void histories(String directory, String after, ObjectHistory.Visitor each)
      throws IOException {
    try {
      store.histories(directory, after, each);
    } catch (ObjectStore.Unavailable unavailable) {
      if (unavailable.isWithheld() && store.keepsVersions()) {
        warnOnce("whether newer backups were deleted is unknown: " + unavailable.getMessage());
      }
    }
  }

  private void warnOnce(String line) {
    if (warned.add(line)) {
      warn.accept(line);
    }
  }

  /** Opens archived objects, since few servers list whether they are thawed. */
  private final class Probe {
    private final String directory;
    private int asked;
    private boolean thawed;

    Probe(String directory) {
      this.directory = directory;
    }

    boolean isThawed(String name) {
      if (!directory.equals(BackupDisk.LOG_DIRECTORY) || asked++ % LOG_OBJECTS_PER_PROBE == 0) {
        try (InputStream in = store.get(directory.isEmpty() ? name : directory + "/" + name)) {
          thawed = in != null;
        } catch (TapdbException archived) {
          thawed = false;
        } catch (IOException failed) {
          throw new UncheckedIOException(failed);
        }
      }
      return thawed;
    }
  }
}
