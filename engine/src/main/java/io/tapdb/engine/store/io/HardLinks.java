// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Whether hard links work, which some file systems refuse. */
final class HardLinks {
  private HardLinks() {}

  /**
   * Tries it in that directory.
   *
   * @param prefix of the names used for the test, in case the process ends meanwhile
   */
  static boolean areSupportedIn(Path directory, String prefix) throws IOException {
    Path file = directory.resolve(prefix + "file");
    Path link = directory.resolve(prefix + "link");
    Files.deleteIfExists(file);
    Files.deleteIfExists(link);
    Files.createFile(file);
    try {
      Files.createLink(link, file);
      return true;
    } catch (IOException | UnsupportedOperationException refused) {
      return false;
    } finally {
      Files.deleteIfExists(link);
      Files.deleteIfExists(file);
    }
  }
}
