// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.rollback;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.bson.BSONException;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** Reads the lost changes in a file of changes, or in a file of plain documents. */
final class ChangeReader implements Closeable {
  private static final Set<Integer> FORMATS = Set.of(1, 2);
  private static final int SMALLEST = 5;

  /** A change holds two documents of up to 16 MiB. */
  private static final int LARGEST = 33 << 20;

  private final Path file;
  private final boolean plain;
  private final InputStream in;
  private BsonDocument header;
  private long read;

  /**
   * Opens a file.
   *
   * @param plain whether it holds only the removed documents
   */
  ChangeReader(Path file, boolean plain) throws IOException {
    this.file = file;
    this.plain = plain;
    this.in = new BufferedInputStream(Files.newInputStream(file));
  }

  /** {@code {format, ns, uuid, since}} of a file of changes; empty for a plain file. */
  BsonDocument header() throws IOException {
    if (header == null) {
      header = plain ? new BsonDocument() : document();
      if (header == null || (!plain && !header.isInt32("format"))) {
        throw damaged();
      }
      if (!plain
          && (!FORMATS.contains(header.getInt32("format").getValue()) || !header.isString("ns"))) {
        throw new IOException(file + " was written by a later version of TapDB");
      }
    }
    return header;
  }

  /** The next change, or null at the end. */
  LostChange next() throws IOException {
    header();
    RawBsonDocument row = document();
    if (plain ? row == null : row != null && new BsonInt64(read).equals(row.get("end"))) {
      return null;
    }
    if (row == null) {
      throw damaged();
    }
    LostChange change =
        plain
            ? new LostChange(LostChange.Kind.UNKNOWN, null, row)
            : new LostChange(kind(row.get("op")), part(row, "before"), part(row, "after"));
    if ((change.before() == null && change.after() == null) || change.id() == null) {
      throw damaged();
    }
    read++;
    return change;
  }

  private LostChange.Kind kind(BsonValue op) throws IOException {
    if (op == null) {
      return LostChange.Kind.EXACT;
    }
    return switch (op.isString() ? op.asString().getValue() : "") {
      case "update", "delete" -> LostChange.Kind.WITHOUT_BEFORE;
      case "unknown" -> LostChange.Kind.UNKNOWN;
      default -> throw damaged();
    };
  }

  private static RawBsonDocument part(RawBsonDocument row, String name) {
    return row.get(name) instanceof RawBsonDocument part ? part : null;
  }

  private RawBsonDocument document() throws IOException {
    byte[] start = in.readNBytes(Integer.BYTES);
    if (start.length == 0) {
      return null;
    }
    int length =
        ByteBuffer.wrap(Arrays.copyOf(start, Integer.BYTES))
            .order(ByteOrder.LITTLE_ENDIAN)
            .getInt();
    if (length < SMALLEST || length > LARGEST) {
      throw damaged();
    }
    byte[] bytes = Arrays.copyOf(start, length);
    if (in.readNBytes(bytes, Integer.BYTES, length - Integer.BYTES) < length - Integer.BYTES) {
      throw damaged();
    }
    RawBsonDocument document = new RawBsonDocument(bytes);
    try {
      var unused = document.decode(new BsonDocumentCodec());
    } catch (BSONException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw damaged();
    }
    return document;
  }

  private IOException damaged() {
    return new IOException(file + " is incomplete or damaged after " + read + " documents");
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
