// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tapdb.oplog.LogFile;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.sim.member.OplogFiles;
import io.tapdb.sim.member.SimMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A committed entry with a flipped bit in the oplog of one host.
 *
 * @param offset where the entry begins in its segment
 * @param bytes the entry as it is now, one character for each byte
 */
record OplogDamage(SimMember host, OpTime entry, String segment, int offset, String bytes) {
  /** Strikes a flushed or an unflushed entry; empty if the host has no suitable one. */
  static Optional<OplogDamage> flipBit(SimMember host, RandomGenerator random) {
    boolean isFlushed = random.nextBoolean();
    List<Map.Entry<OpTime, byte[]>> entries = new ArrayList<>();
    try {
      OplogCursor cursor = host.log().after(isFlushed ? OpTime.NULL : host.flushed());
      // the commit point may be ahead of a slow member's disk
      OpTime end =
          isFlushed
              ? host.flushed()
              : Collections.min(List.of(host.committed(), host.log().durable()));
      while (cursor.next() && end.isAfter(cursor.opTime())) {
        entries.add(Map.entry(cursor.opTime(), cursor.entry()));
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    Map.Entry<OpTime, byte[]> chosen = entries.get(random.nextInt(entries.size()));
    return flipBit(host, chosen.getKey(), chosen.getValue(), random);
  }

  private static Optional<OplogDamage> flipBit(
      SimMember host, OpTime entry, byte[] bytes, RandomGenerator random) {
    MemoryDisk disk = host.logDisk();
    for (String segment : OplogFiles.usedSegments(disk)) {
      int offset = text(disk.content(segment)).indexOf(text(bytes));
      if (offset >= 0) {
        int at = random.nextInt(bytes.length);
        byte[] changed = bytes.clone();
        changed[at] = (byte) (bytes[at] ^ (1 << random.nextInt(Byte.SIZE)));
        disk.damage(segment, offset + at, changed[at]);
        if (!OplogFiles.damage(host).isEmpty()) {
          host.logDamaged();
          return Optional.of(new OplogDamage(host, entry, segment, offset, text(changed)));
        }
        // damage in the last sync cannot be told from a torn write
        disk.damage(segment, offset + at, bytes[at]);
      }
    }
    return Optional.empty();
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  /** Also cuts off the rest of the segment, while no node runs. */
  void cutFile() {
    host.logDisk().cut(segment, offset + bytes.length());
  }

  boolean isBehindStore() {
    return host.flushed().isAfter(entry);
  }

  boolean isPresent() {
    byte[] found = new byte[bytes.length()];
    try (LogFile file = host.logDisk().open(segment)) {
      file.read(offset, found, 0, found.length);
      return text(found).equals(bytes);
    } catch (IOException dropped) {
      return false;
    }
  }

  /** Whether the member again has all that it has acknowledged, in its store or its oplog. */
  boolean isOvercome() {
    return isBehindStore() && Targets.serves(host) && !OplogFiles.mayLackAcknowledged(host);
  }

  @Override
  public String toString() {
    return entry + " in " + segment + ", with the store at " + host.flushed();
  }
}
