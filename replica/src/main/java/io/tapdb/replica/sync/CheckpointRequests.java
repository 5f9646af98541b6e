// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** The requests of an initial sync to its source, and their replies. */
public final class CheckpointRequests {
  public static final String COMMAND = "_replSetCheckpoint";
  public static final String OPEN = "open";
  public static final String READ = "read";
  public static final String AGAIN = "again";
  public static final String DIGEST = "digest";
  public static final String VERIFY = "verify";
  public static final String ENTRY = "entry";
  public static final String SEARCH = "searchFiles";
  public static final String KEEP = "keep";
  public static final String CLOSE = "close";
  public static final String FILE = "file";

  /**
   * The prefix of the highest supported feature level, which is sent as if it were a file format,
   * because a source of version 0.1.0 ignores unknown formats.
   */
  private static final String LEVEL = "featureLevel:";

  /** Sent like {@link #LEVEL}: the recipient cannot use the oplog alone. */
  static final String ONLY_FILES = "onlyFiles";

  private static final String DATA_LEVEL = "featureLevel";

  public static final String OFFSET = "offset";
  public static final String BYTES = "bytes";

  /** The largest chunk; a reply could hold far more. */
  public static final int MAX_BYTES = 8 << 20;

  /** The largest part for one checksum. */
  public static final int MAX_DIGESTED_BYTES = 32 << 20;

  /** A part of a file. */
  public record Part(String file, long offset, int bytes) {}

  /**
   * The files of a checkpoint.
   *
   * @param id identifies the checkpoint in later requests
   * @param format the file format
   * @param at the last entry that the files include
   * @param entry that entry, as stored in the oplog
   * @param offersSearchFiles whether the source has search indexes, and sends their files on
   *     request
   */
  record Opened(
      long id,
      String format,
      OpTime at,
      byte[] entry,
      List<ChunkQueue.File> files,
      boolean offersSearchFiles) {
    static Opened read(Doc reply) {
      List<ChunkQueue.File> files = new ArrayList<>();
      FieldCursor each = reply.get("files").doc().fields();
      while (each.next()) {
        Doc file = each.value().doc();
        files.add(new ChunkQueue.File(file.get("name").string(), Numbers.toLong(file.get(BYTES))));
      }
      return new Opened(
          reply.get("id").int64(),
          reply.get("format").string(),
          OpTimeField.read(reply.get("optime")),
          reply.get("entry").binaryData(),
          files,
          reply.has(SEARCH));
    }

    long bytes() {
      return files.stream().mapToLong(ChunkQueue.File::bytes).sum();
    }

    DocWriter fields() {
      DocWriter reply = new DocWriter().put("id", id).put("format", format);
      OpTimeField.put(reply, "optime", at).put("entry", Value.binary(0, entry)).openArray("files");
      for (ChunkQueue.File each : files) {
        reply.addOpen().put("name", each.name()).put(BYTES, each.bytes()).close();
      }
      return reply.close().put(SEARCH, offersSearchFiles ? Value.TRUE : Value.MISSING);
    }
  }

  private CheckpointRequests() {}

  /**
   * Requests a checkpoint, in the first format that the source supports.
   *
   * @param knows the highest supported feature level
   * @param again the checkpoint of an earlier attempt, which is preferred; 0 for none
   */
  static Doc open(List<String> formats, int knows, long again) {
    DocWriter command = new DocWriter().put(COMMAND, 1).openArray(OPEN);
    formats.forEach(command::add);
    if (knows > 0) {
      command.add(LEVEL + knows);
    }
    return command.close().put(AGAIN, again).build();
  }

  /** These formats, for a recipient that cannot use the oplog alone. */
  static List<String> onlyFiles(List<String> formats) {
    List<String> more = new ArrayList<>(formats);
    more.add(ONLY_FILES);
    return more;
  }

  /** Requests the checksum of a part of a file. */
  static Doc digest(long id, Part part) {
    return new DocWriter()
        .put(COMMAND, 1)
        .put(DIGEST, id)
        .put(FILE, part.file())
        .put(OFFSET, part.offset())
        .put(BYTES, part.bytes())
        .build();
  }

  /** A checksum, as a reply. */
  public static DocWriter digested(byte[] digest) {
    return new DocWriter(64).put("sha256", Value.binary(0, digest));
  }

  /** Whether a reply contains this checksum. */
  static boolean isDigest(Doc reply, byte[] digest) {
    Value said = reply.get("sha256");
    return said.type() == BsonTypes.BINARY && Arrays.equals(said.binaryData(), digest);
  }

  /** Replies that there is no stable data yet, so that the oplog alone is sufficient. */
  static DocWriter nothing(OpTime last) {
    return OpTimeField.put(new DocWriter(), "logOnly", last);
  }

  /** The end of an oplog that alone is sufficient, or null if there are files. */
  static OpTime logOnly(Doc reply) {
    return OpTimeField.read(reply.get("logOnly"));
  }

  /** The formats that a request accepts. */
  public static List<String> formats(Doc array) {
    List<String> formats = new ArrayList<>();
    FieldCursor each = array.fields();
    while (each.next()) {
      if (each.value().isString()) {
        formats.add(each.value().string());
      }
    }
    return formats;
  }

  /** The highest feature level that the sender of those formats supports. */
  static int knows(List<String> formats) {
    int known = 0;
    for (String each : formats) {
      if (each.startsWith(LEVEL)) {
        known = Integer.parseInt(each.substring(LEVEL.length()));
      }
    }
    return known;
  }

  /** The feature level of the data to copy, as a field of the reply. */
  static DocWriter withLevel(DocWriter reply, int level) {
    return reply.put(DATA_LEVEL, level);
  }

  /** The feature level of the data to copy; 0 from version 0.1.0, which does not send it. */
  static int level(Doc reply) {
    Value level = reply.get(DATA_LEVEL);
    return level.isNumber() ? (int) Numbers.toLong(level) : 0;
  }

  static Doc read(long id, ChunkQueue.Chunk chunk) {
    return new DocWriter()
        .put(COMMAND, 1)
        .put(READ, id)
        .put(FILE, chunk.file())
        .put(OFFSET, chunk.offset())
        .put(BYTES, chunk.bytes())
        .build();
  }

  /** Asks the source to verify a file of its store. Version 0.7.0 refuses the field. */
  static Doc verify(String file) {
    return new DocWriter().put(COMMAND, 1).put(VERIFY, file).build();
  }

  /** Requests an entry of the oplog. Versions before 0.9.0 refuse the field. */
  static Doc entry(OpTime at) {
    return OpTimeField.put(new DocWriter().put(COMMAND, 1), ENTRY, at).build();
  }

  /** Requests the search files that go with a checkpoint; the reply is an {@link Opened} too. */
  static Doc searchFiles(long id) {
    return new DocWriter().put(COMMAND, 1).put(SEARCH, id).build();
  }

  static Doc keep(long id) {
    return new DocWriter().put(COMMAND, 1).put(KEEP, id).build();
  }

  static Doc close(long id) {
    return new DocWriter().put(COMMAND, 1).put(CLOSE, id).build();
  }

  /** The content of a chunk, as a reply. */
  public static DocWriter content(byte[] bytes) {
    return new DocWriter(bytes.length + 64)
        .put("data", Value.binary(0, bytes))
        .put("crc32c", checksum(bytes));
  }

  /** The content of a chunk, or null if its length or its checksum is wrong. */
  static byte[] content(Doc reply, int bytes) {
    byte[] content = content(reply);
    return content != null && content.length == bytes ? content : null;
  }

  /** The same for content of any length. */
  static byte[] content(Doc reply) {
    Value data = reply.get("data");
    if (data.type() != BsonTypes.BINARY) {
      return null;
    }
    byte[] content = data.binaryData();
    return checksum(content) == Numbers.toLong(reply.get("crc32c")) ? content : null;
  }

  private static long checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return crc.getValue();
  }
}
