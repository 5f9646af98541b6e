// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * A directory in one file: a ZIP archive inside a GZIP file. Most of an oplog is zeros, which
 * compress a thousandfold once, and further the second time.
 */
final class Packed {
  static final String ENDING = ".zip.gz";

  private Packed() {}

  static void pack(Path directory, Path file) throws IOException {
    try (Stream<Path> all = Files.walk(directory);
        ZipOutputStream out =
            new ZipOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      out.setLevel(Deflater.BEST_COMPRESSION);
      List<Path> inOrder = all.filter(each -> !each.equals(directory)).sorted().toList();
      for (Path each : inOrder) {
        boolean isDirectory = Files.isDirectory(each);
        out.putNextEntry(new ZipEntry(directory.relativize(each) + (isDirectory ? "/" : "")));
        if (!isDirectory) {
          Files.copy(each, out);
        }
        out.closeEntry();
      }
    }
  }

  static void unpack(Path file, Path directory) throws IOException {
    try (ZipInputStream in = new ZipInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path place = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(place);
        } else {
          Files.createDirectories(place.getParent());
          Files.copy(in, place);
        }
      }
    }
  }
}
