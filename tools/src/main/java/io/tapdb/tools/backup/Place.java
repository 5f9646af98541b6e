// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backupstore.cipher.EncryptionKey;
import io.tapdb.backupstore.disk.DefinitionArchive;
import io.tapdb.backupstore.disk.ObjectBackups;
import io.tapdb.backupstore.disk.ObjectBackups.Use;
import io.tapdb.backupstore.objects.DirectoryStore;
import io.tapdb.backupstore.objects.DirectorySync;
import io.tapdb.backupstore.objects.ObjectStore;
import io.tapdb.backupstore.objects.VersionedStore;
import io.tapdb.backupstore.s3.S3Address;
import io.tapdb.backupstore.s3.S3Settings;
import io.tapdb.backupstore.s3.S3Storage;
import io.tapdb.backupstore.s3.S3Store;
import io.tapdb.engine.io.FileTrees;
import io.tapdb.server.process.SystemClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Where backups are, as {@code --dir} and {@code --encryption-key-file} say. */
public final class Place {
  private static final Pattern URL = Pattern.compile("(?s)\\s*(?:[A-Za-z]\\w+://|(?i:s3):/).*");
  private static final Duration PATIENCE =
      Duration.ofSeconds(Long.getLong("tapdb.s3.retrySeconds", 120));

  private final Path path;
  private final S3Address address;
  private final EncryptionKey key;
  private final S3Storage storage;
  private final Function<VersionedStore, ObjectStore> view;

  private Place(Path path, S3Address address) {
    this(path, address, null, S3Storage.DEFAULT, bucket -> bucket);
  }

  private Place(
      Path path,
      S3Address address,
      EncryptionKey key,
      S3Storage storage,
      Function<VersionedStore, ObjectStore> view) {
    this.path = path;
    this.address = address;
    this.key = key;
    this.storage = storage;
    this.view = view;
  }

  /** A directory of this machine that is not encrypted. */
  public static Place of(Path directory) {
    return new Place(directory, null);
  }

  /** Reads the value of {@code --dir}. */
  static final class Name implements CommandLine.ITypeConverter<Place> {
    @Override
    public Place convert(String text) {
      try {
        if (S3Address.isMeantBy(text)) {
          return new Place(null, S3Address.parse(text));
        }
        if (URL.matcher(text).matches()) {
          throw new IllegalArgumentException(
              "give a directory or s3://BUCKET/PREFIX; the server belongs in AWS_ENDPOINT_URL");
        }
        return of(Path.of(text));
      } catch (IllegalArgumentException malformed) {
        throw new CommandLine.TypeConversionException(malformed.getMessage());
      }
    }
  }

  /** Reads the file that an option names. */
  static final class KeyFile implements CommandLine.ITypeConverter<EncryptionKey> {
    @Override
    public EncryptionKey convert(String file) {
      try {
        if (file.isBlank()) {
          throw new IOException("give the file with the key");
        }
        return EncryptionKey.read(Path.of(file));
      } catch (IOException unusable) {
        throw new CommandLine.TypeConversionException(
            file.strip().matches("[\\w+/-]{43}=")
                ? "give the file with the key, not the key"
                : DirectoryDisk.explain(unusable));
      }
    }
  }

  /** The same place with a key, or without one if that is null. */
  Place with(EncryptionKey given) {
    return new Place(path, address, given, storage, view);
  }

  /** The same place, whose new objects are kept in that way. */
  Place storing(S3Storage wanted) {
    return new Place(path, address, key, wanted, view);
  }

  /** The same place, whose bucket is read through a view. */
  Place seenAs(Function<VersionedStore, ObjectStore> wanted) {
    return new Place(path, address, key, storage, wanted);
  }

  /** The directory, if it is one of this machine. */
  Optional<Path> local() {
    return Optional.ofNullable(path);
  }

  /** The directory, if files may lie in it as they are. */
  Optional<Path> plain() {
    return local().filter(directory -> key == null);
  }

  /** Saves or applies definitions. */
  interface DefinitionsWork {
    void run(Path directory, Consumer<String> say) throws IOException;
  }

  /** Has the work find the definitions as files: in the directory, or else in a temporary one. */
  void withDefinitions(Use use, Terminal terminal, DefinitionsWork work) throws IOException {
    ObjectStore store = store(use, terminal::warn);
    if (plain().isPresent()) {
      ObjectBackups.requirePlain(store);
      work.run(path, terminal::say);
      return;
    }
    DefinitionArchive archive =
        new ObjectBackups(store, new SystemClock(), terminal::warn).definitions(key, use);
    Path files = Files.createTempDirectory("tapdb-definitions-");
    UnaryOperator<String> shown = line -> line.replace(files.toString(), toString());
    try {
      archive.unpack(files);
      if (use == Use.READ) {
        work.run(files, line -> terminal.say(shown.apply(line)));
      } else {
        // nothing is called saved before it is
        List<String> lines = new ArrayList<>();
        work.run(files, lines::add);
        archive.pack(files);
        lines.stream().map(shown).forEach(terminal::say);
      }
    } catch (IOException failed) {
      throw new IOException(shown.apply(DirectoryDisk.explain(failed)), failed);
    } finally {
      FileTrees.delete(files);
    }
  }

  /**
   * Opens the backups. A directory that is to be written is created if it is missing.
   *
   * @param warn is told of what passes or does no harm
   */
  BackupDirectory open(Use use, Consumer<String> warn) throws IOException {
    ObjectStore store = store(use, warn);
    if (path != null) {
      BackupDirectory files =
          use == Use.READ ? DirectoryDisk.existing(path) : DirectoryDisk.writable(path, warn);
      if (key == null) {
        ObjectBackups.requirePlain(store);
        return files;
      }
    }
    return new ObjectBackups(store, new SystemClock(), warn).open(key, use, path != null);
  }

  /** Has the backups need another key, and says so. */
  void changeKey(EncryptionKey wanted, Terminal terminal) throws IOException {
    Optional<String> left =
        new ObjectBackups(store(Use.BACKUP, terminal::warn), new SystemClock(), terminal::warn)
            .changeKey(key, wanted);
    terminal.say("The backups in " + this + " now need the new key");
    left.ifPresent(
        why ->
            terminal.warn(
                "the old key can still decrypt them, until you repeat this with the right to delete: "
                    + why));
  }

  private ObjectStore store(Use use, Consumer<String> warn) throws IOException {
    return path != null
        ? new DirectoryStore(path, new DirectorySync(warn))
        : view.apply(
            S3Store.open(
                address,
                new S3Settings(
                    System.getenv(), storage, PATIENCE, use == Use.FOLLOW, key != null, warn)));
  }

  @Override
  public String toString() {
    return String.valueOf(path != null ? path : address);
  }
}
