// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.document.bson.DocWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Counts what {@link DirectoryRollbackFiles} hold and {@code tapdb rollback restore} has not put
 * back. That tool writes the number of changes that it left into {@code TIME.N.left}, next to the
 * file of changes.
 */
final class LostDocuments {
  /** The length of {@code {end: count}}, which ends with the count and a zero. */
  private static final int END_BYTES = 18;

  private static final Pattern NAME = Pattern.compile("(?:removed\\.)?(\\d[\\dT-]+\\.\\d+)\\.bson");

  private LostDocuments() {}

  /** By namespace. Files that cannot be read are left out; operators move and delete them. */
  static Map<String, Long> count(Path removed, Path changes) {
    Map<String, Long> lost = new TreeMap<>();
    for (String home : names(removed, changes)) {
      Set<String> rollbacks = new TreeSet<>();
      for (String file : names(removed.resolve(home), changes.resolve(home))) {
        Matcher name = NAME.matcher(file);
        if (name.matches()) {
          rollbacks.add(name.group(1));
        }
      }
      for (String rollback : rollbacks) {
        try {
          lost.merge(
              URLDecoder.decode(home, StandardCharsets.UTF_8),
              left(removed.resolve(home), changes.resolve(home), rollback),
              Long::sum);
        } catch (IOException | IllegalArgumentException unreadable) {
          // the tool names such files
        }
      }
    }
    return lost;
  }

  private static Set<String> names(Path... directories) {
    Set<String> names = new TreeSet<>();
    for (Path directory : directories) {
      try (Stream<Path> files = Files.list(directory)) {
        files.forEach(file -> names.add(file.getFileName().toString()));
      } catch (IOException | UncheckedIOException none) {
        // the directories are created by the first rollback
      }
    }
    return names;
  }

  private static long left(Path removed, Path changes, String rollback) throws IOException {
    Path left = changes.resolve(rollback + ".left");
    if (Files.exists(left)) {
      return Long.parseLong(Files.readString(left).strip());
    }
    Path changed = changes.resolve(rollback + ".bson");
    return Files.exists(changed)
        ? countAtEnd(changed)
        : documents(removed.resolve("removed." + rollback + ".bson"));
  }

  /** A file without an end was cut short by a crash, and its rollback has written another. */
  private static long countAtEnd(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer end = ByteBuffer.allocate(END_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      channel.read(end, channel.size() - END_BYTES);
      long count = end.getLong(END_BYTES - Long.BYTES - 1);
      return Arrays.equals(new DocWriter().put("end", count).build().toByteArray(), end.array())
          ? count
          : 0;
    }
  }

  private static long documents(Path file) throws IOException {
    long documents = 0;
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      for (long rest = Files.size(file); rest > 0; documents++) {
        int length = Integer.reverseBytes(in.readInt());
        if (length <= Integer.BYTES) {
          throw new IOException(file + " is damaged");
        }
        in.skipNBytes(length - Integer.BYTES);
        rest -= length;
      }
    }
    return documents;
  }
}
