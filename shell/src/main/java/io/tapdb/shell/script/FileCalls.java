// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonString;
import org.graalvm.polyglot.Value;

/** Files, for the module {@code fs}. The first argument is a path or a descriptor. */
final class FileCalls {
  /** The codes of Node.js, by the reasons that the system gives. */
  private static final Map<String, String> CODES =
      Map.ofEntries(
          Map.entry("no such file or directory", "ENOENT"),
          Map.entry("file already exists", "EEXIST"),
          Map.entry("permission denied", "EACCES"),
          Map.entry("directory not empty", "ENOTEMPTY"),
          Map.entry("not a directory", "ENOTDIR"),
          Map.entry("is a directory", "EISDIR"),
          Map.entry("bad file descriptor", "EBADF"),
          Map.entry("operation not permitted", "EPERM"),
          Map.entry("read-only file system", "EROFS"),
          Map.entry("no space left on device", "ENOSPC"),
          Map.entry("invalid cross-device link", "EXDEV"));

  private static final Map<String, String> TIMES =
      Map.of(
          "atimeMs", "lastAccessTime",
          "mtimeMs", "lastModifiedTime",
          "ctimeMs", "ctime",
          "birthtimeMs", "creationTime");

  /** A function of {@code fs.js}. */
  private interface FileCall {
    Object run(Value[] arguments) throws IOException;
  }

  /** The same without a result. */
  private interface FileAction {
    void run(Value[] arguments) throws IOException;
  }

  private final HostFunctions table;
  private final JsWriter writer;

  private FileCalls(HostFunctions table, JsWriter writer) {
    this.table = table;
    this.writer = writer;
  }

  static void addTo(HostFunctions table, ScriptArguments crossing) {
    FileCalls calls = new FileCalls(table, crossing.writer());
    calls.addOfDescriptors(new OpenFiles());
    calls.addOfPaths();
  }

  private void addOfDescriptors(OpenFiles files) {
    call("open", given -> files.open(path(given[0]), given[1].asString(), mode(given[2])));
    call(
        "read",
        given ->
            writer.bytes(
                given[1].asInt() < 0
                    ? files.readRest(given[0].asInt())
                    : files.read(given[0].asInt(), given[1].asInt(), given[2].asLong())));
    action(
        "write",
        given -> files.write(given[0].asInt(), JsReader.bytes(given[1]), given[2].asLong()));
    action("fsync", given -> files.sync(given[0].asInt()));
    action("close", given -> files.close(given[0].asInt()));
  }

  private void addOfPaths() {
    call("stat", given -> writer.write(facts(path(given[0]))));
    call("lstat", given -> writer.write(facts(path(given[0]), LinkOption.NOFOLLOW_LINKS)));
    call("scandir", given -> writer.write(names(path(given[0]))));
    call("readlink", given -> Files.readSymbolicLink(path(given[0])).toString());
    call("realpath", given -> path(given[0]).toRealPath().toString());
    action("access", given -> access(path(given[0]), given[1].asInt()));
    action("mkdir", given -> Files.createDirectory(path(given[0]), mode(given[1])));
    action("chmod", given -> Files.setAttribute(path(given[0]), "unix:mode", given[1].asInt()));
    action("symlink", given -> Files.createSymbolicLink(path(given[0]), path(given[1])));
    action("remove", given -> Files.delete(path(given[0])));
    action(
        "rename",
        given -> Files.move(path(given[0]), path(given[1]), StandardCopyOption.ATOMIC_MOVE));
  }

  private void call(String name, FileCall call) {
    table.add(
        "fs." + name,
        arguments -> {
          try {
            return call.run(arguments);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          } catch (ClassCastException e) {
            throw new IllegalArgumentException("An argument of " + name + " has a wrong type", e);
          }
        });
  }

  private void action(String name, FileAction action) {
    call(
        name,
        arguments -> {
          action.run(arguments);
          return null;
        });
  }

  private static Path path(Value name) {
    return Path.of(name.asString());
  }

  private static FileAttribute<?> mode(Value mode) {
    Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
    int bit = 1 << 8;
    // they are declared in the order of their bits, the highest first
    for (PosixFilePermission each : PosixFilePermission.values()) {
      if ((mode.asInt() & bit) != 0) {
        permissions.add(each);
      }
      bit >>= 1;
    }
    return PosixFilePermissions.asFileAttribute(permissions);
  }

  private static void access(Path file, int mode) throws IOException {
    AccessMode[] wanted =
        Map.of(4, AccessMode.READ, 2, AccessMode.WRITE, 1, AccessMode.EXECUTE).entrySet().stream()
            .filter(bit -> (mode & bit.getKey()) != 0)
            .map(Map.Entry::getValue)
            .toArray(AccessMode[]::new);
    file.getFileSystem().provider().checkAccess(file, wanted);
  }

  private static BsonDocument facts(Path file, LinkOption... links) throws IOException {
    Map<String, Object> all = Files.readAttributes(file, "unix:*", links);
    BsonDocument facts = new BsonDocument();
    for (String name : List.of("mode", "size", "uid", "gid", "ino", "nlink")) {
      facts.put(name, new BsonDouble(((Number) all.get(name)).doubleValue()));
    }
    TIMES.forEach(
        (name, attribute) ->
            facts.put(name, new BsonDouble((double) ((FileTime) all.get(attribute)).toMillis())));
    return facts;
  }

  private static BsonArray names(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return new BsonArray(
          entries.map(one -> one.getFileName().toString()).sorted().map(BsonString::new).toList());
    }
  }

  /** The code and the message that Node.js has for a failure. */
  static BsonDocument describe(IOException failure) {
    String reason =
        switch (failure) {
          case NoSuchFileException e -> "no such file or directory";
          case FileAlreadyExistsException e -> "file already exists";
          case AccessDeniedException e -> "permission denied";
          case DirectoryNotEmptyException e -> "directory not empty";
          case NotDirectoryException e -> "not a directory";
          case FileSystemException e -> String.valueOf(e.getReason()).toLowerCase(Locale.ROOT);
          default -> String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        };
    return new BsonDocument("kind", new BsonString("file"))
        .append("code", new BsonString(CODES.getOrDefault(reason, "EIO")))
        .append("message", new BsonString(reason));
  }
}
