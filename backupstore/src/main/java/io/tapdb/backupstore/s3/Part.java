// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.zip.CRC32;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.utils.Md5Utils;

/** The bytes of one request, in pages from a {@link Pool}. */
final class Part {
  /**
   * S3 wants parts of at least 5 MiB, and at most 10,000 of them. With this size, the usual files
   * of a store need a single request.
   */
  private static final int MAX_BYTES = 10 << 20;

  /** A small heap has room for many of these where it has none for one large array. */
  private static final int PAGE_BYTES = 64 << 10;

  /** Limits the memory of a store, and how many parts it sends at once. */
  static final class Pool {
    private static final int PARTS = 8;

    private final Semaphore free = new Semaphore(PARTS, true);
    private final Deque<byte[]> idle = new ConcurrentLinkedDeque<>();
  }

  private final Pool pool;
  private final CRC32 crc = new CRC32();
  private final List<byte[]> pages = new ArrayList<>();
  private int length;

  Part(Pool pool) {
    this.pool = pool;
  }

  /** Takes some of the bytes, and returns their number; it must not be full. */
  int add(byte[] bytes, int from, int offered) {
    int at = length % PAGE_BYTES;
    if (at == 0) {
      // the first page is not counted, so that the renewal of a lock never waits for uploads
      if (pages.size() == 1) {
        pool.free.acquireUninterruptibly();
      }
      pages.add(Objects.requireNonNullElseGet(pool.idle.poll(), () -> new byte[PAGE_BYTES]));
    }
    int taken = Math.min(offered, PAGE_BYTES - at);
    System.arraycopy(bytes, from, pages.getLast(), at, taken);
    crc.update(bytes, from, taken);
    length += taken;
    return taken;
  }

  boolean isFull() {
    return length == MAX_BYTES;
  }

  /** Its CRC-32, as the headers of S3 have it. */
  String checksum() {
    return Base64.getEncoder()
        .encodeToString(ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array());
  }

  /** Its MD5, likewise. */
  String md5() throws IOException {
    return Md5Utils.md5AsBase64(read());
  }

  /** The bytes for a request, which can be repeated. */
  RequestBody body() {
    return RequestBody.fromContentProvider(this::read, length, "application/octet-stream");
  }

  private InputStream read() {
    List<InputStream> all = new ArrayList<>();
    for (int at = 0; at < length; at += PAGE_BYTES) {
      all.add(
          new ByteArrayInputStream(
              pages.get(at / PAGE_BYTES), 0, Math.min(PAGE_BYTES, length - at)));
    }
    return new SequenceInputStream(Collections.enumeration(all));
  }

  /** Gives the pages back. */
  void release() {
    pages.forEach(pool.idle::push);
    if (pages.size() > 1) {
      pool.free.release();
    }
    pages.clear();
  }
}
