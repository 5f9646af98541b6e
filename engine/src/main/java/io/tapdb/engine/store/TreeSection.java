// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.List;

/**
 * A section whose keys are in a tree, over the keys of an index build. Keys that are mostly looked
 * up as a whole are also in a hash table.
 *
 * <p>The tag of a key is the address of its newest version. A version is immutable and has two
 * words: its timestamp, and the addresses of the older version and of its value. An entry may
 * change a key several times; only the last change counts, so there is one version for each key and
 * timestamp.
 */
final class TreeSection implements Section {
  private static final int VERSION_WORDS = 2;
  private static final int OLDER = 2;
  private static final int VALUE = 3;

  private final Arena arena;
  private final VersionTree tree;

  /** Null in a table that is read in ranges. */
  private final KeyTable hashed;

  /** Null unless an index build has filled this section. */
  private volatile FilledKeys filled;

  /** A section for a table of that {@link Tables#kind}. */
  TreeSection(Arena arena, int kind) {
    this.arena = arena;
    this.tree = new VersionTree(arena);
    this.hashed = kind == Tables.RANGE ? null : new KeyTable(arena);
  }

  private int newest(byte[] key) {
    int blob = hashed == null ? tree.get(key) : hashed.get(key);
    return blob == Arena.NONE ? Arena.NONE : Blobs.tag(arena, blob);
  }

  private boolean isAfter(int version, long timestamp) {
    return version != Arena.NONE && Long.compareUnsigned(arena.getLong(version), timestamp) > 0;
  }

  private int visible(int newest, long readTimestamp) {
    int version = newest;
    while (isAfter(version, readTimestamp)) {
      version = arena.getInt(version, OLDER);
    }
    return version;
  }

  private Version copy(int version, int maxLength) {
    byte[] value = Blobs.prefix(arena, arena.getInt(version, VALUE), maxLength);
    return new Version(arena.getLong(version), value);
  }

  @Override
  public Version find(byte[] key, long readTimestamp) {
    Version written = peek(key, readTimestamp, Integer.MAX_VALUE);
    FilledKeys built = filled;
    return written == null && built != null && built.isVisibleAt(readTimestamp)
        ? built.find(key)
        : written;
  }

  /** The version that a write has given the key, with its value cut to that length; or null. */
  Version peek(byte[] key, long readTimestamp, int maxLength) {
    int version = visible(newest(key), readTimestamp);
    return version == Arena.NONE ? null : copy(version, maxLength);
  }

  @Override
  public VersionChain versions(byte[] key) {
    List<Integer> newestFirst = new ArrayList<>();
    for (int each = newest(key); each != Arena.NONE; each = arena.getInt(each, OLDER)) {
      newestFirst.add(each);
    }
    VersionChain written = null;
    for (int each : newestFirst.reversed()) {
      int value = arena.getInt(each, VALUE);
      written = new VersionChain(arena.getLong(each), () -> Blobs.bytes(arena, value), written);
    }
    FilledKeys built = filled;
    return built == null ? written : VersionChain.over(written, VersionChain.of(built.find(key)));
  }

  @Override
  public void put(byte[] key, long timestamp, int value) {
    addVersion(addKey(key), timestamp, value);
  }

  /** The blob of a key, which is added if it is new. Readers pass over a key without versions. */
  int addKey(byte[] key) {
    int blob = hashed == null ? tree.add(key) : hashed.get(key);
    if (blob == Arena.NONE) {
      blob = tree.add(key);
      hashed.add(key, blob);
    }
    return blob;
  }

  void addVersion(int blob, long timestamp, int value) {
    int older = Blobs.tag(arena, blob);
    if (older != Arena.NONE && arena.getLong(older) == timestamp) {
      older = arena.getInt(older, OLDER);
    }
    int version = arena.allocate(VERSION_WORDS);
    arena.setLong(version, timestamp);
    arena.setInt(version, OLDER, older);
    arena.setInt(version, VALUE, value);
    Blobs.setTag(arena, blob, version);
  }

  boolean isFilled() {
    return filled != null;
  }

  @Override
  public void fill(SortedRun keys, long timestamp) {
    if (filled == null) {
      filled = new FilledKeys(timestamp);
    }
    filled.add(keys);
  }

  @Override
  public EntryCursor cursor(KeyRange range, boolean reverse, long readTimestamp) {
    EntryCursor written = new Walk(range, reverse, readTimestamp);
    FilledKeys built = filled;
    if (built == null || !built.isVisibleAt(readTimestamp)) {
      return written;
    }
    List<EntryCursor> layers = new ArrayList<>(List.of(written));
    layers.addAll(built.cursors(range, reverse));
    return new MergedCursor(layers, reverse, true);
  }

  @Override
  public boolean hasNewer(byte[] prefix, long timestamp) {
    if (hashed != null) {
      return isAfter(newest(prefix), timestamp);
    }
    VersionTree.Walk keys = tree.walk(KeyRange.prefix(prefix), false);
    while (keys.next()) {
      if (isAfter(Blobs.tag(arena, keys.key()), timestamp)) {
        return true;
      }
    }
    return false;
  }

  private final class Walk implements EntryCursor {
    private final VersionTree.Walk keys;
    private final long readTimestamp;
    private Runnable whileSkipping = () -> {};
    private int version;
    private byte[] key;

    /** Null until it is asked for. */
    private byte[] value;

    Walk(KeyRange range, boolean reverse, long readTimestamp) {
      this.keys = tree.walk(range, reverse);
      this.readTimestamp = readTimestamp;
    }

    @Override
    public boolean next() {
      value = null;
      for (int later = 1; keys.next(); later++) {
        int blob = keys.key();
        version = visible(Blobs.tag(arena, blob), readTimestamp);
        if (version != Arena.NONE) {
          key = Blobs.bytes(arena, blob);
          return true;
        }
        if (later % MergedCursor.LONG_RUN == 0) {
          whileSkipping.run();
        }
      }
      return false;
    }

    @Override
    public void whileSkipping(Runnable check) {
      whileSkipping = check;
    }

    @Override
    public byte[] key() {
      return key;
    }

    @Override
    public byte[] value() {
      if (value == null) {
        value = Blobs.bytes(arena, arena.getInt(version, VALUE));
      }
      return value;
    }

    @Override
    public void seek(byte[] bound) {
      keys.seek(bound);
    }
  }
}
