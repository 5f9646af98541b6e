// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.FileSum;
import io.tapdb.backup.source.ManifestFile;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.sync.FileChecks;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * A directory of backups: a description for each, the files that they share, and the oplog that was
 * followed. A backup exists from the moment at which its description does. All are of one source,
 * and none has an earlier moment than those before it. Confined to one thread.
 */
public final class BackupDirectory {
  private static final String SUFFIX = ".json";
  private static final String UNFINISHED = "UNFINISHED";
  private static final String BACKUP = "\\d{4}-\\d\\d-\\d\\dT\\d{6}Z(?:-\\d{1,9})?";
  private static final Pattern NAME = Pattern.compile(BACKUP + "\\.json");
  private static final Pattern MARK = Pattern.compile(UNFINISHED + "(?:-" + BACKUP + ")?");
  private static final Pattern DRAFT = Pattern.compile(BackupDisk.DRAFT + "[0-9a-f-]{36}");
  private static final DateTimeFormatter NAMES =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** By time, and within a second by number. */
  private static final Comparator<String> OLDEST_FIRST =
      Comparator.comparing((String name) -> name.substring(0, name.indexOf('Z')))
          .thenComparingInt(String::length)
          .thenComparing(Comparator.naturalOrder());

  /** The names of a long oplog would not fit into the heap together. */
  private static final int NAMES_AT_ONCE = 1000;

  private final BackupDisk disk;

  public BackupDirectory(BackupDisk disk) {
    this.disk = disk;
  }

  BackupDisk disk() {
    return disk;
  }

  /** The names of the backups, oldest first. */
  public List<String> names() throws IOException {
    return disk.list("").keySet().stream()
        .filter(file -> NAME.matcher(file).matches())
        .map(file -> file.substring(0, file.length() - SUFFIX.length()))
        .sorted(OLDEST_FIRST)
        .toList();
  }

  /**
   * One backup.
   *
   * @throws TapdbException if there is none of that name, or its description cannot be read
   */
  public BackupManifest description(String name) throws IOException {
    String file = name + SUFFIX;
    try (InputStream in = NAME.matcher(file).matches() ? disk.read(file) : null) {
      if (in == null) {
        throw new TapdbException(
            ErrorCode.OPERATION_FAILED,
            disk.show("") + " has no backup '" + name + "'; it has " + names());
      }
      return ManifestFile.read(name, in.readAllBytes(), disk.show(file));
    }
  }

  /** All backups, oldest first; fails if one of their descriptions cannot be read. */
  public List<BackupManifest> descriptions() throws IOException {
    List<BackupManifest> all = new ArrayList<>();
    for (String name : names()) {
      all.add(description(name));
    }
    return all;
  }

  /** The newest backup whose description can be read. */
  Optional<BackupManifest> newestReadable() throws IOException {
    for (String name : names().reversed()) {
      Optional<BackupManifest> found = readable(name);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<BackupManifest> readable(String name) throws IOException {
    try {
      return Optional.of(description(name));
    } catch (TapdbException unreadable) {
      // a check of the directory reports it; it must not prevent new backups
      return Optional.empty();
    }
  }

  /** Whether a backup was begun after the newest one, and is still running or was interrupted. */
  public boolean hasUnfinished() throws IOException {
    List<String> names = names();
    for (String mark : marks()) {
      if (mark.equals(UNFINISHED)
          || names.isEmpty()
          || OLDEST_FIRST.compare(mark.substring(UNFINISHED.length() + 1), names.getLast()) > 0) {
        return true;
      }
    }
    return false;
  }

  private List<String> marks() throws IOException {
    return disk.list("").keySet().stream().filter(file -> MARK.matcher(file).matches()).toList();
  }

  /** The error for a directory without a backup. */
  TapdbException nothingComplete() throws IOException {
    return new TapdbException(
        ErrorCode.OPERATION_FAILED,
        disk.show("")
            + (hasUnfinished()
                ? " has no complete backup: one was begun and is not complete; run tapdb backup again"
                : " has no backup: give the directory that tapdb backup --dir was given"));
  }

  /**
   * Notes that a backup is in progress. Where files are written once, the mark may be there for
   * ever, so it has the name of the backup.
   */
  void begin(String name) throws IOException {
    disk.create(disk.appends() ? UNFINISHED : UNFINISHED + "-" + name).close();
  }

  /**
   * A free name for a backup of that time, which sorts after all others even if a clock is wrong.
   */
  String nameFor(long millis) throws IOException {
    String name = NAMES.format(Instant.ofEpochMilli(millis));
    List<String> names = names();
    if (names.isEmpty() || OLDEST_FIRST.compare(name, names.getLast()) > 0) {
      return name;
    }
    String last = names.getLast();
    int end = last.indexOf('Z') + 1;
    int number = end == last.length() ? 1 : Integer.parseInt(last.substring(end + 1));
    return last.substring(0, end) + "-" + (number + 1);
  }

  /**
   * Publishes a backup whose files have been stored. If the lock has lapsed meanwhile, another tool
   * may have removed some of them.
   */
  void complete(BackupManifest description) throws IOException {
    disk.settle();
    requireUndisturbed(description);
    publish(description);
    try {
      requireUndisturbed(description);
    } catch (IOException | TapdbException disturbed) {
      disk.delete(description.name() + SUFFIX);
      throw disturbed;
    }
  }

  private void requireUndisturbed(BackupManifest description) throws IOException {
    if (disk.confirmLock()) {
      return;
    }
    List<String> names = names();
    Set<String> present = disk.list(StoredFile.DIRECTORY).keySet();
    if ((!names.isEmpty() && OLDEST_FIRST.compare(names.getLast(), description.name()) > 0)
        || !description.files().stream().allMatch(file -> present.contains(file.storedName()))) {
      throw new TapdbException(
          ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS,
          "another backup has changed " + disk.show("") + " while this one was held up");
    }
  }

  /** Makes a backup exist; its files must be durable. */
  void publish(BackupManifest description) throws IOException {
    byte[] bytes = ManifestFile.write(description);
    try (BackupDisk.Draft draft = disk.draft()) {
      draft.write(bytes, 0, bytes.length);
      draft.finish(description.name() + SUFFIX);
    }
    disk.settle();
  }

  /**
   * Ends a backup that is published: drops old backups, and all files that no other backup needs;
   * files that no backup has written stay.
   *
   * @return how many were dropped
   */
  int prune(KeepRule rule) throws IOException {
    removeMarks();
    List<LogSegment> log = rule.keepsAll() ? List.of() : LogSegment.all(disk);
    List<String> dropped = rule.keepsAll() ? List.of() : outdated(rule, !log.isEmpty());
    disk.deleteLocked(dropped.stream().map(name -> name + SUFFIX).toList());
    List<BackupManifest> kept;
    try {
      kept = descriptions();
    } catch (TapdbException unreadable) {
      // which files that backup needs is unknown
      return dropped.size();
    }
    Set<String> unused = new TreeSet<>(disk.list(StoredFile.DIRECTORY).keySet());
    unused.removeIf(file -> !StoredFile.isStoredName(file) && !DRAFT.matcher(file).matches());
    kept.forEach(each -> each.files().forEach(file -> unused.remove(file.storedName())));
    disk.deleteLocked(unused.stream().map(file -> StoredFile.DIRECTORY + "/" + file).toList());
    if (!kept.isEmpty()) {
      dropLogBefore(kept.getFirst().end().entry(), log);
    }
    return dropped.size();
  }

  /** The backups that a rule does not keep. It does not see those that cannot be read. */
  private List<String> outdated(KeepRule rule, boolean followed) throws IOException {
    List<String> names = names();
    List<KeepRule.Backup> backups = new ArrayList<>();
    for (String name : names) {
      readable(name)
          .map(each -> new KeepRule.Backup(name, each.end().millis(), each.takenBy()))
          .ifPresent(backups::add);
    }
    return backups.isEmpty()
        ? List.of()
        : names.subList(0, names.indexOf(rule.oldestKept(backups, followed).name()));
  }

  private void removeMarks() throws IOException {
    for (String mark : marks()) {
      try {
        disk.delete(mark);
      } catch (IOException refused) {
        if (mark.equals(UNFINISHED)) {
          throw refused;
        }
        // those with a name do no harm
        return;
      }
    }
  }

  private void dropLogBefore(OpTime needed, List<LogSegment> all) throws IOException {
    int oldestKept =
        LogSegment.needed(all).stream()
            .filter(each -> each.reachesBackTo(needed))
            .reduce((earlier, later) -> later)
            .map(all::indexOf)
            .orElse(0);
    for (int from = 0; from < oldestKept; from += NAMES_AT_ONCE) {
      List<LogSegment> some = all.subList(from, Math.min(from + NAMES_AT_ONCE, oldestKept));
      disk.deleteLocked(some.stream().map(LogSegment::path).toList());
    }
  }

  /** Receives the content of a file. */
  interface Pieces {
    void take(long offset, byte[] bytes, int length) throws IOException;
  }

  /**
   * Reads a file from beginning to end, and compares it with the checksum in its name and with
   * those that its store has made.
   *
   * @throws TapdbException if it is missing or damaged, at the latest after its last piece
   */
  void read(StoredFile file, byte[] buffer, Pieces to) throws IOException {
    if (file.part().equals(StoredFile.LOG)) {
      // its batches are verified when they are decoded
      readAsFetched(file, buffer, to);
      return;
    }
    CompletableFuture<Void> verified = disk.verify(file, true);
    readAsFetched(file, buffer, to);
    IOException failure = FileChecks.failureOf(verified);
    if (failure instanceof DamagedFileException damaged) {
      throw FileSum.damaged(
          disk.show(file.path()),
          "it was so already when it was backed up ("
              + damaged.reason()
              + "); use a backup without it, and check the member that it came from");
    } else if (failure != null) {
      throw failure;
    }
  }

  /** The same for a caller that verifies the checksums in the file. */
  void readAsFetched(StoredFile file, byte[] buffer, Pieces to) throws IOException {
    FileSum sum = new FileSum();
    try (InputStream in = open(file.path())) {
      int length;
      do {
        length = in.readNBytes(buffer, 0, buffer.length);
        to.take(sum.bytes(), buffer, length);
        sum.add(buffer, 0, length);
      } while (length == buffer.length);
    }
    if (sum.bytes() != file.bytes()) {
      throw FileSum.damaged(
          disk.show(file.path()), "it has " + sum.bytes() + " bytes instead of " + file.bytes());
    }
    if (!sum.text().equals(file.checksum())) {
      throw FileSum.damaged(disk.show(file.path()), "its checksum is wrong");
    }
  }

  /** Opens a file that a backup needs. */
  InputStream open(String path) throws IOException {
    InputStream in = disk.read(path);
    if (in == null) {
      throw new TapdbException(ErrorCode.CHECKSUM_MISMATCH, disk.show(path) + " is missing");
    }
    return in;
  }
}
