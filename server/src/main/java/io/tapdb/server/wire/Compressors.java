// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import com.github.luben.zstd.util.Native;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.xerial.snappy.SnappyError;
import org.xerial.snappy.SnappyLoader;

/**
 * The compressors offered to clients and other nodes: those that work in this process. Two of them
 * are native libraries, which have to be extracted to a file to be loaded.
 */
public final class Compressors {
  /** Those that need no library. */
  public static final List<String> OF_THE_JDK = List.of("zlib");

  private static final int LOG_MISSING = 7310082;
  private static final int LOG_UNKNOWN = 7312260;
  private static final Set<String> NONE = Set.of("disabled", "noop", "");
  private static final String FILES = "{libzstd,snappy-}*";

  private Compressors() {}

  /**
   * Loads the libraries, once per process.
   *
   * @param directory for temporary files, which are deleted when this returns; if libraries cannot
   *     be loaded from that file system, the system's temporary directory is used
   * @return names as clients ask for them
   */
  public static List<String> load(Path directory, NodeLog log) throws IOException {
    if (isLoadedFrom(directory) && System.getProperty(SnappyLoader.KEY_SNAPPY_TEMPDIR) == null) {
      System.setProperty(SnappyLoader.KEY_SNAPPY_TEMPDIR, directory.toString());
    }
    List<String> usable = new ArrayList<>();
    for (Compression each : Compression.OFFERED) {
      String name = each.wireName();
      try {
        each.pack(new byte[1]);
        usable.add(name);
      } catch (IOException | RuntimeException | LinkageError | SnappyError cause) {
        log.warn(
            NodeLog.Component.NETWORK,
            LOG_MISSING,
            "Clients are not offered a way to compress messages, as its library cannot be loaded",
            new DocWriter().put("compressor", name).put("error", cause.toString()));
      }
    }
    try (DirectoryStream<Path> unpacked = Files.newDirectoryStream(directory, FILES)) {
      for (Path file : unpacked) {
        Files.deleteIfExists(file);
      }
    }
    return usable;
  }

  /**
   * Those of the usable compressors that an operator wants, in the operator's order.
   *
   * @param wanted names separated by commas, or {@code disabled}; others are left out with a
   *     warning
   */
  public static List<String> choose(String wanted, List<String> usable, NodeLog log) {
    List<String> names =
        Stream.of(wanted.toLowerCase(Locale.ROOT).split(",", -1)).map(String::strip).toList();
    for (String name : names) {
      if (!NONE.contains(name) && Compression.named(name).isEmpty()) {
        log.warn(
            NodeLog.Component.NETWORK,
            LOG_UNKNOWN,
            "An unknown compressor is left out; there are zstd, snappy, zlib and disabled",
            new DocWriter().put("compressor", name));
      }
    }
    return names.stream().filter(usable::contains).distinct().toList();
  }

  private static boolean isLoadedFrom(Path directory) {
    try {
      Native.load(directory.toFile());
      return true;
    } catch (RuntimeException | LinkageError refused) {
      // by itself the library uses the system's temporary directory when it is first needed
      return false;
    }
  }
}
