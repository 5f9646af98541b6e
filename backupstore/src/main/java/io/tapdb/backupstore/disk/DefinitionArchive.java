// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.disk;

import io.tapdb.backupstore.objects.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The files of {@code --definitions} in a store. Their names are those of collections, and they
 * change. So each state of them is one ZIP file with a higher number, and the highest counts.
 */
public final class DefinitionArchive {
  static final String DIRECTORY = "definitions";

  static final Pattern NAME = Pattern.compile("\\d{9}-[0-9a-f-]{36}\\.zip");
  private static final int NUMBER_CHARS = 9;

  private final ObjectStore store;
  private final Runnable afterPacking;

  DefinitionArchive(ObjectStore store, Runnable afterPacking) {
    this.store = store;
    this.afterPacking = afterPacking;
  }

  private Optional<String> newest() throws IOException {
    return store.list(DIRECTORY).stream()
        .map(ObjectStore.Entry::name)
        .filter(name -> NAME.matcher(name).matches())
        .max(Comparator.naturalOrder());
  }

  /** Writes the newest files, if there are any, below an empty directory. */
  public void unpack(Path into) throws IOException {
    Optional<String> name = newest().map(newest -> DIRECTORY + "/" + newest);
    if (name.isEmpty()) {
      return;
    }
    byte[] archive;
    try (InputStream in = store.get(name.get())) {
      if (in == null) {
        throw new IOException(store.show(name.get()) + " is missing");
      }
      archive = in.readAllBytes();
    }
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = into.resolve(entry.getName()).normalize();
        if (!file.startsWith(into.resolve(DIRECTORY).normalize())) {
          throw new IOException(store.show(name.get()) + " has a file that is no definition");
        }
        if (!entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
        }
      }
    }
  }

  /** Stores the files below a directory as the newest state. */
  public void pack(Path from) throws IOException {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(archive);
        Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        zip.putNextEntry(new ZipEntry(from.relativize(file).toString()));
        Files.copy(file, zip);
      }
    }
    int last = newest().map(name -> Integer.parseInt(name.substring(0, NUMBER_CHARS))).orElse(0);
    var unused =
        store.put(
            String.format(Locale.ROOT, "%s/%09d-%s.zip", DIRECTORY, last + 1, UUID.randomUUID()),
            archive::writeTo);
    afterPacking.run();
  }
}
