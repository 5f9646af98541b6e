// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.rollback;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.BsonValue;

/**
 * What one rollback removed from one collection, as a member's data directory keeps it.
 *
 * @param id the time of the rollback in UTC and a number, as in the names of its files
 * @param home the name of the collection's directories
 */
record SavedRollback(String id, String home, Path dbpath) {
  private static final String REMOVED = "rollback";
  private static final String CHANGES = "rollback.changes";
  private static final Pattern NAME = Pattern.compile("(?:removed\\.)?(\\d[\\dT-]+\\.\\d+)\\.bson");

  /** Longer names of directories are shortened. */
  private static final int LONGEST_NAME = 200;

  /** All in a data directory, oldest first. */
  static List<SavedRollback> in(Path dbpath) throws IOException {
    Set<SavedRollback> found =
        new TreeSet<>(Comparator.comparing(SavedRollback::id).thenComparing(SavedRollback::home));
    for (Path directory : List.of(dbpath.resolve(REMOVED), dbpath.resolve(CHANGES))) {
      try (Stream<Path> files =
          Files.isDirectory(directory) ? Files.walk(directory, 2) : Stream.empty()) {
        for (Path file : files.toList()) {
          Matcher name = NAME.matcher(file.getFileName().toString());
          if (name.matches() && !file.getParent().equals(directory)) {
            found.add(
                new SavedRollback(
                    name.group(1), file.getParent().getFileName().toString(), dbpath));
          }
        }
      } catch (UncheckedIOException unreadable) {
        throw unreadable.getCause();
      }
    }
    return List.copyOf(found);
  }

  private Path ofChanges(String ending) {
    return dbpath.resolve(CHANGES).resolve(home).resolve(id + ending);
  }

  /** Whether there is a file of changes next to the removed documents. */
  boolean hasChanges() {
    return Files.exists(ofChanges(".bson"));
  }

  ChangeReader open() throws IOException {
    return hasChanges()
        ? new ChangeReader(ofChanges(".bson"), false)
        : new ChangeReader(removed(), true);
  }

  private Path removed() {
    return dbpath.resolve(REMOVED).resolve(home).resolve("removed." + id + ".bson");
  }

  /** The name of the collection at the time of the rollback. */
  String namespace() throws IOException {
    try (ChangeReader reader = open()) {
      if (hasChanges()) {
        return reader.header().getString("ns").getValue();
      }
      if (home.length() <= LONGEST_NAME && home.indexOf('.') > 0) {
        return URLDecoder.decode(home, StandardCharsets.UTF_8);
      }
    }
    throw new IOException(
        "the directory "
            + home
            + " is not named after a collection; load its files with tapdb import");
  }

  /**
   * What a file holds.
   *
   * @param unknown whether it cannot tell which of its documents are lost writes
   * @param withoutBefore the ids of the updates and deletes whose earlier state it lacks
   */
  record Content(long changes, boolean unknown, Set<BsonValue> withoutBefore) {}

  /** Reads all changes, which proves that the file is whole. */
  Content read() throws IOException {
    try (ChangeReader reader = open()) {
      return read(reader);
    }
  }

  private static Content read(ChangeReader reader) throws IOException {
    long count = 0;
    boolean unknown = false;
    Set<BsonValue> ids = new HashSet<>();
    for (LostChange change = reader.next(); change != null; change = reader.next()) {
      count++;
      unknown |= change.kind() == LostChange.Kind.UNKNOWN;
      if (change.kind() == LostChange.Kind.WITHOUT_BEFORE) {
        ids.add(change.id());
      }
    }
    return new Content(count, unknown, ids);
  }

  /** How many documents were removed. */
  long countRemoved() throws IOException {
    if (!Files.exists(removed())) {
      return 0;
    }
    try (ChangeReader reader = new ChangeReader(removed(), true)) {
      return read(reader).changes();
    }
  }

  /** How many changes the last restore did not put back; empty if there was none. */
  Optional<Long> left() throws IOException {
    Path file = ofChanges(".left");
    try {
      return Files.exists(file)
          ? Optional.of(Long.valueOf(Files.readString(file).strip()))
          : Optional.empty();
    } catch (NumberFormatException edited) {
      throw new IOException(file + " does not hold a number; delete it", edited);
    }
  }

  void noteLeft(long changes) throws IOException {
    Files.createDirectories(ofChanges("").getParent());
    Path next = Files.writeString(ofChanges(".tmp"), changes + "\n");
    Files.move(next, ofChanges(".left"), StandardCopyOption.ATOMIC_MOVE);
  }
}
