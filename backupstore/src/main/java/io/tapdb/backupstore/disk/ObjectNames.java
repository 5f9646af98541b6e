// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.disk;

import io.tapdb.backup.client.BackupDisk;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.backupstore.cipher.KeyRing;
import java.util.regex.Pattern;

/** Tells the objects that a restore can need from all else that lies in a bucket. */
final class ObjectNames {
  private static final String BACKUP = "\\d{4}-\\d\\d-\\d\\dT\\d{6}Z(?:-\\d+)?";
  private static final Pattern MANIFEST = Pattern.compile(BACKUP + "\\.json");
  private static final Pattern MARKER = Pattern.compile("HOLD|(?:COMPLETE|PRUNED)-" + BACKUP);
  private static final Pattern LOG = Pattern.compile("[0-9a-f]{16}(?:-[0-9a-f]{16}|-first)+\\.log");

  private ObjectNames() {}

  static boolean isManifest(String name) {
    return MANIFEST.matcher(name).matches();
  }

  static boolean isOfBackups(String directory, String name) {
    return switch (directory) {
      case "" -> isManifest(name) || MARKER.matcher(name).matches();
      case KeyRing.DIRECTORY -> KeyRing.isKey(name);
      case StoredFile.DIRECTORY -> StoredFile.isStoredName(name);
      case BackupDisk.LOG_DIRECTORY -> LOG.matcher(name).matches();
      case DefinitionArchive.DIRECTORY -> DefinitionArchive.NAME.matcher(name).matches();
      default -> false;
    };
  }
}
