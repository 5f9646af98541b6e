// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import com.github.luben.zstd.Zstd;
import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

/**
 * The compressors of the wire protocol, with the name that clients negotiate and the id in
 * messages. Nodes use them among themselves too.
 */
public enum Compression {
  /** No compression. */
  NOOP(0) {
    @Override
    protected int unpackInto(byte[] packed, byte[] into, int offset) {
      if (packed.length == into.length - offset) {
        System.arraycopy(packed, 0, into, offset, packed.length);
      }
      return packed.length;
    }

    @Override
    public byte[] pack(byte[] message) {
      return message;
    }
  },

  /** Fast, with a low ratio. */
  SNAPPY(1) {
    @Override
    protected int unpackInto(byte[] packed, byte[] into, int offset) throws IOException {
      int size = Snappy.uncompressedLength(packed, 0, packed.length);
      return size == into.length - offset
          ? Snappy.uncompress(packed, 0, packed.length, into, offset)
          : size;
    }

    @Override
    public byte[] pack(byte[] message) throws IOException {
      return Snappy.compress(message);
    }
  },

  /** Slow, with a good ratio. */
  ZLIB(2) {
    @Override
    protected int unpackInto(byte[] packed, byte[] into, int offset) throws DataFormatException {
      Inflater inflater = new Inflater();
      try {
        inflater.setInput(packed);
        int size = inflater.inflate(into, offset, into.length - offset);
        // the inflater may report the end only after the last byte
        boolean whole =
            inflater.finished() || (inflater.inflate(new byte[1]) == 0 && inflater.finished());
        return whole ? size : -1;
      } finally {
        inflater.end();
      }
    }

    @Override
    public byte[] pack(byte[] message) {
      Deflater deflater = new Deflater();
      try {
        deflater.setInput(message);
        deflater.finish();
        byte[] packed = LargeBuffers.allocate(message.length / 2 + 64);
        int size = 0;
        while (!deflater.finished()) {
          if (size == packed.length) {
            packed = LargeBuffers.copyOf(packed, 2 * size);
          }
          size += deflater.deflate(packed, size, packed.length - size);
        }
        return LargeBuffers.copyOf(packed, size);
      } finally {
        deflater.end();
      }
    }
  },

  /** Good ratio, fairly fast. */
  ZSTD(3) {
    @Override
    protected int unpackInto(byte[] packed, byte[] into, int offset) {
      long size =
          Zstd.decompressByteArray(into, offset, into.length - offset, packed, 0, packed.length);
      return Zstd.isError(size) ? -1 : (int) size;
    }

    @Override
    public byte[] pack(byte[] message) {
      return Zstd.compress(message);
    }
  };

  /** The compressors that can be asked for by name, the preferred one first. */
  static final List<Compression> OFFERED = List.of(ZSTD, SNAPPY, ZLIB);

  private final byte number;

  Compression(int number) {
    this.number = (byte) number;
  }

  static Compression of(byte number) throws MalformedMessage {
    for (Compression each : values()) {
      if (each.number == number) {
        return each;
      }
    }
    throw new MalformedMessage("an OP_COMPRESSED by the unknown compressor " + number);
  }

  /** The compressor of that name, if there is one. */
  public static Optional<Compression> named(String name) {
    return OFFERED.stream().filter(each -> each.wireName().equals(name)).findAny();
  }

  /** The name by which it is negotiated. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Decompresses bytes that another node has sent.
   *
   * @throws IOException if they are damaged, or have another size
   */
  public byte[] unpack(byte[] packed, int size) throws IOException {
    byte[] plain = LargeBuffers.allocate(size);
    try {
      unpack(packed, plain, 0);
    } catch (MalformedMessage wrong) {
      throw new IOException(wireName() + " cannot unpack it", wrong);
    }
    return plain;
  }

  byte number() {
    return number;
  }

  /** Decompresses into the array, from the offset to its end. */
  final void unpack(byte[] packed, byte[] into, int offset) throws MalformedMessage {
    int size;
    try {
      size = unpackInto(packed, into, offset);
    } catch (IOException
        | DataFormatException
        | RuntimeException
        | LinkageError
        | SnappyError wrong) {
      throw new MalformedMessage("an OP_COMPRESSED that cannot be unpacked by " + this, wrong);
    }
    if (size != into.length - offset) {
      throw new MalformedMessage("an OP_COMPRESSED that unpacks to another size than it says");
    }
  }

  /** Returns the number of decompressed bytes, or a negative number if the input is invalid. */
  protected abstract int unpackInto(byte[] packed, byte[] into, int offset)
      throws IOException, DataFormatException;

  public abstract byte[] pack(byte[] message) throws IOException;
}
