// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** The files in {@code DIR/definitions}. Writing the same definitions gives the same bytes. */
final class DefinitionFiles {
  private static final String SUFFIX = ".json";
  private static final int MAX_NAME_CHARS = 200;

  private final Path directory;
  private final Path collections;

  DefinitionFiles(Path backup) {
    this.directory = backup.resolve("definitions");
    this.collections = directory.resolve("collections");
  }

  Path directory() {
    return directory;
  }

  Path fileOf(Setting setting) {
    return directory.resolve(setting.label() + SUFFIX);
  }

  /** A name that any file system takes; the content has the exact one. */
  Path fileOf(Namespace namespace) {
    String full = namespace.toString();
    String name = full.replaceAll("[^A-Za-z0-9._-]", "_");
    if (!name.equals(full) || name.length() > MAX_NAME_CHARS) {
      UUID hash = UUID.nameUUIDFromBytes(full.getBytes(StandardCharsets.UTF_8));
      name = name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)) + "~" + hash;
    }
    return collections.resolve(name + SUFFIX);
  }

  void write(Path file, Doc content) throws IOException {
    Files.createDirectories(file.getParent());
    Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
    Files.writeString(unfinished, DefinitionJson.write(content));
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Reads a file and passes its content to a function.
   *
   * @throws IOException naming the file, if it is malformed or the function refuses it
   */
  <R> R read(Path file, Function<Doc, R> reader) throws IOException {
    try {
      if (Files.size(file) > DefinitionJson.MAX_BYTES) {
        throw new IOException(file + " is larger than 16 MiB, so it is no definition");
      }
      return reader.apply(DefinitionJson.parse(Files.readAllBytes(file)));
    } catch (TapdbException wrong) {
      throw new IOException(file + " cannot be used: " + wrong.getMessage(), wrong);
    }
  }

  /** The definitions of all collections and views, by their files. */
  Map<Path, CollectionFile> collections() throws IOException {
    Map<Path, CollectionFile> found = new TreeMap<>();
    if (Files.isDirectory(collections)) {
      try (Stream<Path> files = Files.list(collections)) {
        for (Path file : files.filter(each -> each.toString().endsWith(SUFFIX)).toList()) {
          found.put(file, read(file, CollectionFile::parse));
        }
      }
    }
    return found;
  }
}
