// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The files that scripts have opened, by their descriptors; 0 is standard input. */
final class OpenFiles {
  private static final int STANDARD_INPUT = 0;
  private static final int STANDARD_ERROR = 2;
  private static final int CHUNK = 64 * 1024;

  private final Map<Integer, FileChannel> open = new HashMap<>();
  private int last = STANDARD_ERROR;

  /** Opens a file with a flag of Node.js, and returns its descriptor. */
  int open(Path file, String flag, FileAttribute<?> permissions) throws IOException {
    Set<? extends OpenOption> options =
        switch (flag) {
          case "r" -> Set.of(READ);
          case "r+" -> Set.of(READ, WRITE);
          case "w" -> Set.of(WRITE, CREATE, TRUNCATE_EXISTING);
          case "w+" -> Set.of(READ, WRITE, CREATE, TRUNCATE_EXISTING);
          case "wx" -> Set.of(WRITE, CREATE_NEW);
          case "wx+" -> Set.of(READ, WRITE, CREATE_NEW);
          // Java cannot both append and read
          case "a", "a+" -> Set.of(APPEND, CREATE);
          case "ax", "ax+" -> Set.of(APPEND, CREATE_NEW);
          default -> throw new IllegalArgumentException("A file has no flag '" + flag + "'");
        };
    open.put(++last, FileChannel.open(file, options, permissions));
    return last;
  }

  /** Reads at most so many bytes, from a position unless that is negative. */
  byte[] read(int descriptor, int length, long position) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    int count;
    try {
      if (descriptor == STANDARD_INPUT) {
        count = System.in.read(bytes.array());
      } else {
        FileChannel file = channel(descriptor);
        count = position < 0 ? file.read(bytes) : file.read(bytes, position);
      }
    } catch (NonReadableChannelException e) {
      throw badDescriptor();
    }
    return Arrays.copyOf(bytes.array(), Math.max(0, count));
  }

  byte[] readRest(int descriptor) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] chunk = read(descriptor, CHUNK, -1);
        chunk.length > 0;
        chunk = read(descriptor, CHUNK, -1)) {
      all.writeBytes(chunk);
    }
    return all.toByteArray();
  }

  /** Writes all bytes, at a position unless that is negative. */
  void write(int descriptor, byte[] bytes, long position) throws IOException {
    FileChannel file = channel(descriptor);
    try {
      for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
        if (position < 0) {
          file.write(rest);
        } else {
          file.write(rest, position + rest.position());
        }
      }
    } catch (NonWritableChannelException e) {
      throw badDescriptor();
    }
  }

  void sync(int descriptor) throws IOException {
    channel(descriptor).force(true);
  }

  void close(int descriptor) throws IOException {
    channel(descriptor).close();
    open.remove(descriptor);
  }

  private FileChannel channel(int descriptor) throws IOException {
    FileChannel file = open.get(descriptor);
    if (file == null) {
      throw badDescriptor();
    }
    return file;
  }

  private static IOException badDescriptor() {
    return new IOException("Bad file descriptor");
  }
}
