// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.io.FileTrees;
import io.tapdb.replica.port.RollbackFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * The rollback files in a node's data directory. {@code rollback/NAMESPACE/removed.TIME.N.bson} has
 * the removed documents and nothing else, as MongoDB's tools expect. {@code
 * rollback.changes/NAMESPACE/TIME.N.bson} has {@code {format, ns, uuid}}, then {@code {before,
 * after}} for each lost change, then {@code {end: count}}. In format 2, which a cluster writes that
 * gives up its writes to another one, the header may have {@code since}, and a change whose earlier
 * state is unknown has {@code op}.
 */
final class DirectoryRollbackFiles implements RollbackFiles {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final int CHANGES_FORMAT = 1;
  private static final int LOSSES_FORMAT = 2;
  private static final int LONGEST_NAME = 200;
  private static final int BUFFER_BYTES = 256 << 10;

  private final Path directory;
  private final Path changes;

  DirectoryRollbackFiles(Path directory) {
    this.directory = directory;
    this.changes = directory.resolveSibling(directory.getFileName() + ".changes");
  }

  @Override
  public Writing create(Namespace namespace, long wallMillis) throws IOException {
    String home = safeName(namespace.toString());
    for (int number = 0; true; number++) {
      String name = TIME.format(Instant.ofEpochMilli(wallMillis)) + "." + number + ".bson";
      Path removed = directory.resolve(home).resolve("removed." + name);
      Path changed = changes.resolve(home).resolve(name);
      try {
        if (!Files.exists(changed)) {
          return new Open(namespace, new BsonFile(removed), changed);
        }
      } catch (FileAlreadyExistsException taken) {
        // after a second rollback in the same second, or a crash during one
        if (!Files.exists(removed)) {
          throw taken;
        }
      }
    }
  }

  /** A readable name that every file system accepts. */
  static String safeName(String namespace) {
    StringBuilder name = new StringBuilder();
    for (byte each : namespace.getBytes(StandardCharsets.UTF_8)) {
      char letter = (char) (each & 0xff);
      boolean plain =
          letter < 128 && (Character.isLetterOrDigit(letter) || "._-".indexOf(letter) >= 0);
      name.append(plain ? String.valueOf(letter) : String.format(Locale.ROOT, "%%%02X", each));
    }
    return name.length() <= LONGEST_NAME
        ? name.toString()
        : name.substring(0, LONGEST_NAME) + "-" + Integer.toHexString(namespace.hashCode());
  }

  @Override
  public String directory() {
    return directory.toString();
  }

  @Override
  public Map<String, Long> lostDocuments() {
    return LostDocuments.count(directory, changes);
  }

  /** The file of documents, and that of changes if they are kept. */
  private static final class Open implements Writing {
    private final Namespace namespace;
    private final BsonFile removed;
    private final Path changesFile;
    private BsonFile changes;

    Open(Namespace namespace, BsonFile removed, Path changesFile) {
      this.namespace = namespace;
      this.removed = removed;
      this.changesFile = changesFile;
    }

    @Override
    public void add(Doc document) throws IOException {
      removed.add(document);
    }

    @Override
    public void keepChanges(UUID collection) throws IOException {
      begin(header(CHANGES_FORMAT, collection));
    }

    @Override
    public void keepLosses(UUID collection, long since) throws IOException {
      DocWriter header = header(LOSSES_FORMAT, collection);
      begin(since == 0 ? header : header.putTimestamp("since", since));
    }

    private DocWriter header(int format, UUID collection) {
      return new DocWriter()
          .put("format", format)
          .put("ns", namespace.toString())
          .put("uuid", CollectionEntry.valueOf(collection));
    }

    private void begin(DocWriter header) throws IOException {
      changes = new BsonFile(changesFile);
      changes.add(header.build());
    }

    @Override
    public void lost(Loss loss, Doc document) throws IOException {
      changes.add(
          new DocWriter()
              .put("op", loss.name().toLowerCase(Locale.ROOT))
              .put(loss == Loss.DELETE ? "before" : "after", document)
              .build());
    }

    @Override
    public void change(Doc before, Doc after) throws IOException {
      changes.add(
          new DocWriter()
              .put("before", before == null ? Value.MISSING : Value.of(before))
              .put("after", after == null ? Value.MISSING : Value.of(after))
              .build());
    }

    @Override
    public void close() throws IOException {
      if (changes != null) {
        changes.add(new DocWriter().put("end", changes.documents - 1).build());
        changes.close();
      }
      if (changes != null && removed.documents == 0) {
        removed.discard();
      } else {
        removed.close();
      }
    }

    @Override
    public void discard() throws IOException {
      removed.discard();
      if (changes != null) {
        changes.discard();
      }
    }
  }

  /** A new file of consecutive documents. */
  private static final class BsonFile {
    private final Path file;
    private final FileChannel channel;
    private final OutputStream out;
    private long documents;

    BsonFile(Path file) throws IOException {
      Files.createDirectories(
          file.getParent(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      this.file = file;
      this.channel =
          FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      this.out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
    }

    void add(Doc document) throws IOException {
      out.write(document.bytes(), document.offset(), document.length());
      documents++;
    }

    void close() throws IOException {
      out.flush();
      channel.force(true);
      channel.close();
      FileTrees.force(file.getParent());
      FileTrees.force(file.getParent().getParent());
      FileTrees.force(file.toAbsolutePath().getParent().getParent().getParent());
    }

    void discard() throws IOException {
      channel.close();
      Files.deleteIfExists(file);
    }
  }
}
