// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.io.FileDisk;
import io.tapdb.replica.level.DirectoryMark;
import io.tapdb.replica.level.FeatureLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The file {@code FORMAT} of a data directory: the format version, and the storage engine that
 * wrote the directory. Format 1 belongs to feature level 0, and so on; a version refuses formats
 * that it does not know. The number is followed by a text that names the version needed, which an
 * older version prints when it refuses. If only host names in the replica set configuration require
 * this format, an extra line gives the format of the data itself.
 *
 * <p>Raising the format must not fail on a full disk, because the member could not continue: the
 * file {@code ROOM} reserves the space.
 */
final class DirectoryFormat implements DirectoryMark {
  private static final String FORMAT_KEY = "format";
  private static final String ENGINE_KEY = "engine";
  private static final String DATA_KEY = "data";
  private static final int FIRST = 1;
  private static final Pattern BEGINNING =
      Pattern.compile("format: [1-9]\\d*(?: \\((.*)\\))?\nengine: (?:rocksdb|memory)\n");

  private final FileDisk disk;
  private final String engine;
  private volatile int level;
  private volatile int data;

  /** False while a full disk has no room for it. */
  private volatile boolean hasTwin;

  private DirectoryFormat(FileDisk disk, String engine, int level, int data) {
    this.disk = disk;
    this.engine = engine;
    this.level = level;
    this.data = data;
  }

  /**
   * Reads the file, or creates it in a new directory.
   *
   * @throws IOException if the directory belongs to another storage engine or has an unknown
   *     format; the message says which
   */
  static DirectoryFormat open(Path directory, String engine) throws IOException {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      DirectoryFormat first = new DirectoryFormat(new FileDisk(directory), engine, 0, 0);
      first.set(0, 0);
      return first;
    }
    new FormatTwin(new FileDisk(directory)).mend(DirectoryFormat::isDeliberate);
    Map<String, String> found = read(file);
    String format = found.get(FORMAT_KEY);
    int level = level(format);
    if (level < 0) {
      throw new IOException(
          "the data directory "
              + directory
              + " has format "
              + format
              + ", this version of TapDB reads format "
              + FIRST
              + " to "
              + (FIRST + FeatureLevel.NEWEST)
              + "; use the version that wrote it, or an empty directory");
    }
    if (!engine.equals(found.get(ENGINE_KEY))) {
      throw new IOException(
          "the data directory "
              + directory
              + " was written by the storage engine '"
              + found.get(ENGINE_KEY)
              + "'; start with --storageEngine "
              + found.get(ENGINE_KEY)
              + " or use an empty directory");
    }
    int data = level(found.getOrDefault(DATA_KEY, format));
    DirectoryFormat present =
        new DirectoryFormat(new FileDisk(directory), engine, level, data < 0 ? level : data);
    present.keepRoom();
    return present;
  }

  /** What the file says, without changing anything. */
  static StoredFormat look(Path directory) throws IOException {
    return describe(read(directory.resolve(FILE)));
  }

  private static StoredFormat describe(Map<String, String> found) {
    String format = found.get(FORMAT_KEY);
    int level = level(format);
    int data = level(found.getOrDefault(DATA_KEY, format));
    return new StoredFormat(format, found.get(ENGINE_KEY), level, data < 0 ? level : data);
  }

  private static Map<String, String> parse(List<String> lines) {
    Map<String, String> found = new LinkedHashMap<>();
    for (String line : lines) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        found.put(line.substring(0, colon).strip(), line.substring(colon + 1).strip());
      }
    }
    return found;
  }

  private static Map<String, String> read(Path file) throws IOException {
    Map<String, String> found = parse(Files.readAllLines(file));
    if (!found.containsKey(FORMAT_KEY) || !found.containsKey(ENGINE_KEY)) {
      throw new IOException(
          "the file "
              + file
              + " cannot be understood; it is damaged, or the directory is not a data directory"
              + " of TapDB's: restore the file, or use an empty directory");
    }
    return found;
  }

  /** The feature level of a known format, or -1; the text after the number is for people. */
  private static int level(String format) {
    String number = format.split(" ", 2)[0];
    for (int level = 0; level <= FeatureLevel.NEWEST; level++) {
      if (number.equals(String.valueOf(FIRST + level))) {
        return level;
      }
    }
    return -1;
  }

  private static String format(int level) {
    int number = FIRST + level;
    return level == 0 ? "" + number : number + " (" + FeatureLevel.versions(level) + ")";
  }

  private static String text(int level, int data, String engine) {
    String text = FORMAT_KEY + ": " + format(level) + "\n" + ENGINE_KEY + ": " + engine + "\n";
    return data == level ? text : text + DATA_KEY + ": " + format(data) + "\n";
  }

  /**
   * Whether this version writes that very text, or it names a later format and no version that this
   * one knows. The latter is refused, so it never replaces the twin.
   */
  private static boolean isDeliberate(String text) {
    Matcher lines = BEGINNING.matcher(text);
    if (!lines.lookingAt()) {
      return false;
    }
    StoredFormat said = describe(parse(text.lines().toList()));
    if (said.level() >= 0) {
      return text.equals(text(said.level(), said.dataLevel(), said.engine()));
    }
    return IntStream.rangeClosed(1, FeatureLevel.NEWEST)
        .noneMatch(known -> FeatureLevel.versions(known).equals(lines.group(1)));
  }

  @Override
  public int level() {
    return level;
  }

  @Override
  public int data() {
    return data;
  }

  @Override
  public synchronized Optional<String> damage() throws IOException {
    try {
      byte[] bytes = disk.readUncached(FILE);
      if (bytes == null) {
        return Optional.of("it is missing");
      }
      if (!isIntact(new String(bytes, StandardCharsets.UTF_8))) {
        return Optional.of("it does not hold what was last written");
      }
      return hasTwin && !new FormatTwin(disk).holds(bytes)
          ? Optional.of("it differs from its twin, or that is missing")
          : Optional.empty();
    } catch (IOException failed) {
      if (!DiskErrors.isOfMedium(failed)) {
        throw failed;
      }
      return Optional.of(failed.getMessage());
    }
  }

  /** The file has no checksum, and other versions word its remarks differently. */
  private boolean isIntact(String text) {
    Map<String, String> found = parse(text.lines().toList());
    if (!found.containsKey(FORMAT_KEY) || !StandardCharsets.US_ASCII.newEncoder().canEncode(text)) {
      return false;
    }
    StoredFormat stored = describe(found);
    return engine.equals(stored.engine()) && stored.level() == level && stored.dataLevel() == data;
  }

  @Override
  public synchronized void set(int newLevel, int newData) throws IOException {
    String content = text(newLevel, newData, engine);
    // after a crash, an outdated twin could take the change for damage
    hasTwin = false;
    new FormatTwin(disk).delete();
    disk.replace(FILE, content.getBytes(StandardCharsets.US_ASCII));
    level = newLevel;
    data = newData;
    keepRoom();
  }

  private void keepRoom() throws IOException {
    try {
      new FormatTwin(disk).update();
      hasTwin = true;
      disk.ensureReserve();
    } catch (DiskFullException full) {
      // the next start or format change tries again
    }
  }
}
