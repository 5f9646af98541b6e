// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.source;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.regex.Pattern;

/**
 * A file of a backup. Its name in the directory is made of all its properties, so that backups
 * share the files that they have in common.
 *
 * @param part what it belongs to: {@link #BASE}, {@link #MEMORY}, {@link #LOCAL}, {@link #SEARCH}
 *     or {@link #LOG}
 * @param name its name at the source
 * @param checksum empty until the file has been fetched
 */
public record StoredFile(String part, String name, long bytes, String checksum)
    implements BackupFile {
  /** The stable store. */
  public static final String BASE = "base";

  /** The data that are not replicated. */
  public static final String LOCAL = "local";

  /** The collections in memory, as of the same entry as the stable store. */
  public static final String MEMORY = "memory";

  /** The search indexes, as of no later entry than the end of the backup. */
  public static final String SEARCH = "search";

  /** The entries after those in the stable store. */
  public static final String LOG = "log";

  /** The subdirectory of all such files. */
  public static final String DIRECTORY = "files";

  private static final Pattern PLAIN = Pattern.compile("\\w[\\w.-]{0,127}");
  private static final Pattern CHECKSUM = Pattern.compile("(?:[0-9a-f]{16})?");
  private static final Pattern STORED_NAME =
      Pattern.compile(
          "(?:" + String.join("|", BASE, LOCAL, MEMORY, SEARCH, LOG) + ")-.+-\\d+-[0-9a-f]{16}");

  /** Refuses names that could lead out of the directory. */
  public StoredFile {
    if (!PLAIN.matcher(part).matches()
        || !PLAIN.matcher(name).matches()
        || !CHECKSUM.matcher(checksum).matches()
        || bytes < 0) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "'" + name + "' is not a file of a store");
    }
  }

  static StoredFile read(Doc fields) {
    Value checksum = fields.get("checksum");
    return new StoredFile(
        fields.get("part").string(),
        fields.get("name").string(),
        Numbers.toLong(fields.get("bytes")),
        checksum.isString() ? checksum.string() : "");
  }

  Doc fields() {
    return new DocWriter()
        .put("part", part)
        .put("name", name)
        .put("bytes", bytes)
        .put("checksum", checksum)
        .build();
  }

  public StoredFile withChecksum(String sum) {
    return new StoredFile(part, name, bytes, sum);
  }

  /** Whether a store never changes a file of that name once it is written. */
  public boolean isTable() {
    return part.equals(BASE) && name.endsWith(".sst");
  }

  /** Whether its name and length stand for its content, and the checksums in it cover all of it. */
  public boolean isImmutable() {
    return isTable() || part.equals(SEARCH);
  }

  /** Whether a backup can be restored without it. */
  public boolean isDispensable() {
    return part.equals(SEARCH);
  }

  /** Its name in the subdirectory, up to the checksum. */
  public String prefix() {
    return part + "-" + name + "-" + bytes + "-";
  }

  /** Its name in the subdirectory. */
  public String storedName() {
    return prefix() + checksum;
  }

  /** Whether a file in the subdirectory has a name that only a backup gives. */
  public static boolean isStoredName(String file) {
    return STORED_NAME.matcher(file).matches();
  }

  @Override
  public String path() {
    return DIRECTORY + "/" + storedName();
  }
}
