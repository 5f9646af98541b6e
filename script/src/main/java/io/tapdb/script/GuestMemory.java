// SPDX-License-Identifier: Apache-2.0
package io.tapdb.script;

import io.tapdb.invariant.io.LargeBuffers;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import run.endive.runtime.Instance;
import run.endive.runtime.Memory;
import run.endive.wasm.types.DataSegment;

/**
 * The linear memory of one WebAssembly instance, and the place where that is bounded. The engine
 * can neither take memory nor loop without passing here, whatever built-in it is in.
 *
 * <p>The pages of an image are shared until they are written. An address outside the memory throws
 * {@link IndexOutOfBoundsException}.
 */
final class GuestMemory implements Memory {
  /** What the memory asks before it goes on; each method may throw. */
  interface Bounds {
    /** For code that is not a user's. */
    Bounds NONE =
        new Bounds() {
          @Override
          public void grow(long bytes) {}

          @Override
          public void allocate(int bytes) {}

          @Override
          public void check() {}
        };

    /** The memory is about to have this size. */
    void grow(long bytes);

    /** A page is about to be allocated. */
    void allocate(int bytes);

    /**
     * The engine has computed for up to a millisecond: its interpreter that long, built-ins less.
     */
    void check();
  }

  private static final int READS_BETWEEN_CHECKS = 2000;
  private static final int BULK_BYTES_PER_READ = 32;
  private static final int PAGE_BITS = 16;
  private static final int IN_PAGE = PAGE_SIZE - 1;
  private static final byte[] ZEROS = new byte[PAGE_SIZE];

  private static final VarHandle SHORTS = view(short[].class);
  private static final VarHandle INTS = view(int[].class);
  private static final VarHandle LONGS = view(long[].class);

  private final Bounds bounds;
  private final int initialPages;
  private byte[][] pages;

  /** The pages that are not shared, and null for the others. */
  private byte[][] own;

  private int readsLeft = READS_BETWEEN_CHECKS;

  /** A memory with the content of these pages, which it never changes. */
  GuestMemory(byte[][] image, Bounds bounds) {
    this.bounds = bounds;
    this.initialPages = image.length;
    this.pages = image.clone();
    this.own = new byte[image.length][];
  }

  private static VarHandle view(Class<?> arrayType) {
    return MethodHandles.byteArrayViewVarHandle(arrayType, ByteOrder.LITTLE_ENDIAN);
  }

  /** Its pages; it must not be used afterwards. */
  byte[][] image() {
    return pages;
  }

  @Override
  public int pages() {
    return pages.length;
  }

  @Override
  public int grow(int more) {
    int before = pages.length;
    long wanted = before + Integer.toUnsignedLong(more);
    bounds.grow(wanted * PAGE_SIZE);
    if (wanted > RUNTIME_MAX_PAGES) {
      return -1;
    }
    pages = Arrays.copyOf(pages, (int) wanted);
    own = Arrays.copyOf(own, (int) wanted);
    Arrays.fill(pages, before, pages.length, ZEROS);
    return before;
  }

  private byte[] toRead(int address) {
    if (--readsLeft < 0) {
      check();
    }
    return pages[address >>> PAGE_BITS];
  }

  private void check() {
    readsLeft = READS_BETWEEN_CHECKS;
    bounds.check();
  }

  private byte[] toWrite(int address) {
    byte[] page = own[address >>> PAGE_BITS];
    return page != null ? page : unshare(address >>> PAGE_BITS);
  }

  private byte[] unshare(int index) {
    bounds.allocate(PAGE_SIZE);
    byte[] page = pages[index].clone();
    pages[index] = page;
    own[index] = page;
    return page;
  }

  @Override
  public byte read(int address) {
    return toRead(address)[address & IN_PAGE];
  }

  @Override
  public short readShort(int address) {
    int at = address & IN_PAGE;
    return at <= PAGE_SIZE - Short.BYTES
        ? (short) SHORTS.get(toRead(address), at)
        : (short) readAcrossPages(address, Short.BYTES);
  }

  @Override
  public int readInt(int address) {
    int at = address & IN_PAGE;
    return at <= PAGE_SIZE - Integer.BYTES
        ? (int) INTS.get(toRead(address), at)
        : (int) readAcrossPages(address, Integer.BYTES);
  }

  @Override
  public long readLong(int address) {
    int at = address & IN_PAGE;
    return at <= PAGE_SIZE - Long.BYTES
        ? (long) LONGS.get(toRead(address), at)
        : readAcrossPages(address, Long.BYTES);
  }

  private long readAcrossPages(int address, int bytes) {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value |= (read(address + i) & 0xFFL) << (Byte.SIZE * i);
    }
    return value;
  }

  @Override
  public void writeByte(int address, byte value) {
    toWrite(address)[address & IN_PAGE] = value;
  }

  @Override
  public void writeShort(int address, short value) {
    if ((address & IN_PAGE) <= PAGE_SIZE - Short.BYTES) {
      SHORTS.set(toWrite(address), address & IN_PAGE, value);
    } else {
      writeAcrossPages(address, value, Short.BYTES);
    }
  }

  @Override
  public void writeI32(int address, int value) {
    if ((address & IN_PAGE) <= PAGE_SIZE - Integer.BYTES) {
      INTS.set(toWrite(address), address & IN_PAGE, value);
    } else {
      writeAcrossPages(address, value, Integer.BYTES);
    }
  }

  @Override
  public void writeLong(int address, long value) {
    if ((address & IN_PAGE) <= PAGE_SIZE - Long.BYTES) {
      LONGS.set(toWrite(address), address & IN_PAGE, value);
    } else {
      writeAcrossPages(address, value, Long.BYTES);
    }
  }

  private void writeAcrossPages(int address, long value, int bytes) {
    for (int i = 0; i < bytes; i++) {
      writeByte(address + i, (byte) (value >>> (Byte.SIZE * i)));
    }
  }

  @Override
  public long readU16(int address) {
    return Short.toUnsignedLong(readShort(address));
  }

  @Override
  public long readF32(int address) {
    return readInt(address);
  }

  @Override
  public float readFloat(int address) {
    return Float.intBitsToFloat(readInt(address));
  }

  @Override
  public void writeF32(int address, float value) {
    writeI32(address, Float.floatToRawIntBits(value));
  }

  @Override
  public long readF64(int address) {
    return readLong(address);
  }

  @Override
  public double readDouble(int address) {
    return Double.longBitsToDouble(readLong(address));
  }

  @Override
  public void writeF64(int address, double value) {
    writeLong(address, Double.doubleToRawLongBits(value));
  }

  /** Checks a range, and counts the work on it. */
  private void beginBulk(int address, int length) {
    Objects.checkFromIndexSize(address, length, (long) pages.length * PAGE_SIZE);
    readsLeft = Math.max(0, readsLeft - length / BULK_BYTES_PER_READ);
  }

  private static int leftInPage(int address) {
    return PAGE_SIZE - (address & IN_PAGE);
  }

  @Override
  public byte[] readBytes(int address, int length) {
    beginBulk(address, length);
    byte[] bytes = LargeBuffers.allocate(length);
    for (int done = 0; done < length; ) {
      int from = address + done;
      int part = Math.min(length - done, leftInPage(from));
      System.arraycopy(pages[from >>> PAGE_BITS], from & IN_PAGE, bytes, done, part);
      done += part;
    }
    return bytes;
  }

  @Override
  public void write(int address, byte[] bytes, int offset, int length) {
    beginBulk(address, length);
    for (int done = 0; done < length; ) {
      int to = address + done;
      int part = Math.min(length - done, leftInPage(to));
      System.arraycopy(bytes, offset + done, toWrite(to), to & IN_PAGE, part);
      done += part;
    }
  }

  @Override
  public void fill(byte value, int start, int end) {
    beginBulk(start, end - start);
    for (int to = start; to < end; ) {
      int part = Math.min(end - to, leftInPage(to));
      Arrays.fill(toWrite(to), to & IN_PAGE, (to & IN_PAGE) + part, value);
      to += part;
    }
  }

  @Override
  public void copy(int target, int source, int length) {
    beginBulk(source, length);
    beginBulk(target, length);
    // from the end, if the start of the target would overwrite the rest of the source
    boolean backwards = target > source;
    for (int left = length; left > 0; ) {
      int part =
          backwards
              ? Math.min((source + left - 1) & IN_PAGE, (target + left - 1) & IN_PAGE) + 1
              : Math.min(leftInPage(source + length - left), leftInPage(target + length - left));
      part = Math.min(part, left);
      int offset = backwards ? left - part : length - left;
      int from = source + offset;
      int to = target + offset;
      byte[] written = toWrite(to);
      System.arraycopy(pages[from >>> PAGE_BITS], from & IN_PAGE, written, to & IN_PAGE, part);
      left -= part;
    }
  }

  @Override
  public int initialPages() {
    return initialPages;
  }

  @Override
  public int maximumPages() {
    return RUNTIME_MAX_PAGES;
  }

  @Override
  public boolean shared() {
    return false;
  }

  /** Does nothing: the image has the content. */
  @Override
  public void zero() {}

  /** Does nothing: the image has the content. */
  @Override
  public void initialize(Instance instance, DataSegment[] segments) {}

  @Override
  public void initPassiveSegment(int segment, int target, int offset, int length) {
    throw unused();
  }

  @Override
  public void drop(int segment) {
    throw unused();
  }

  @Override
  @SuppressWarnings("removal")
  public Object lock(int address) {
    throw unused();
  }

  @Override
  @SuppressWarnings("removal")
  public int waitOn(int address, int expected, long timeout) {
    throw unused();
  }

  @Override
  @SuppressWarnings("removal")
  public int waitOn(int address, long expected, long timeout) {
    throw unused();
  }

  @Override
  @SuppressWarnings("removal")
  public int notify(int address, int threads) {
    throw unused();
  }

  private static IllegalStateException unused() {
    return new IllegalStateException("QuickJS has neither passive segments nor threads");
  }
}
