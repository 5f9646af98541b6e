// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import com.google.protobuf.ByteString;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.proto.v1.Packed;
import io.tapdb.proto.v1.PackedBlock;
import io.tapdb.server.port.MessageBytes;
import io.tapdb.server.wire.Compression;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compresses what a node sends to the nodes that call it, where that pays. A message is packed in
 * blocks, so that it needs no second large buffer, and so that a part which does not shrink costs
 * little.
 *
 * @param compressors those that this node uses, the preferred one first
 * @param withinMachine whether messages that do not leave the machine are compressed too
 */
record Packing(List<Compression> compressors, boolean withinMachine) {
  static final Packing NONE = new Packing(List.of(), false);

  /** A shorter message, such as a lone write, takes one or two packets anyway. */
  static final int MIN_BYTES = 2 << 10;

  static final int BLOCK_BYTES = 128 << 10;

  /** A block has to lose this fraction of its size. */
  private static final int GAIN = 8;

  /** After blocks that did not shrink, ever more are sent without a try, up to this many. */
  private static final int MAX_UNTRIED = 8;

  static Packing of(List<String> names) {
    return new Packing(named(names.stream()).toList(), false);
  }

  private static Stream<Compression> named(Stream<String> names) {
    return names.map(Compression::named).flatMap(Optional::stream);
  }

  /** What this node tells those that it calls. */
  String offer() {
    return compressors.stream().map(Compression::wireName).collect(Collectors.joining(","));
  }

  /** The compressor for a caller with that offer, on a connection between these addresses. */
  Optional<Compression> choose(String offer, InetAddress local, InetAddress remote) {
    boolean stays =
        remote.equals(local) || (remote.isLoopbackAddress() && local.isLoopbackAddress());
    return stays && !withinMachine
        ? Optional.empty()
        : named(Stream.of(offer.split(",", -1))).filter(compressors::contains).findFirst();
  }

  /** The compressed form of a message; empty if it is better sent as it is. */
  static Optional<Packed> pack(Compression by, ByteString message) {
    if (message.size() < MIN_BYTES) {
      return Optional.empty();
    }
    Packed.Builder packed = Packed.newBuilder().setCompressor(by.wireName());
    boolean hasShrunk = false;
    int pause = 0;
    int untried = 0;
    for (int at = 0; at < message.size(); at += BLOCK_BYTES) {
      ByteString block = message.substring(at, Math.min(message.size(), at + BLOCK_BYTES));
      ByteString content = block;
      if (untried > 0) {
        untried--;
      } else {
        content = shrunk(by, block);
        boolean shrinks = content.size() < block.size();
        hasShrunk |= shrinks;
        untried = shrinks ? 0 : pause;
        pause = shrinks ? 0 : Math.clamp(2L * pause, 1, MAX_UNTRIED);
      }
      packed.addBlocks(PackedBlock.newBuilder().setSize(block.size()).setContent(content));
    }
    return hasShrunk ? Optional.of(packed.build()) : Optional.empty();
  }

  private static ByteString shrunk(Compression by, ByteString block) {
    try {
      byte[] packed = by.pack(block.toByteArray());
      return packed.length <= block.size() - block.size() / GAIN && packed.length < block.size()
          ? MessageBytes.wrap(packed)
          : block;
    } catch (IOException failed) {
      return block;
    }
  }

  /**
   * The message.
   *
   * @param gate throws unless there is room for a large buffer of that size
   * @throws IOException if it is damaged
   */
  byte[] unpack(Packed packed, LongConsumer gate) throws IOException {
    Compression by =
        Compression.named(packed.getCompressor())
            .filter(compressors::contains)
            .orElseThrow(() -> new IOException("its compressor was not offered"));
    long size = 0;
    for (PackedBlock block : packed.getBlocksList()) {
      size += block.getSize();
      if (block.getSize() < block.getContent().size() || size > MemberChannel.MESSAGE_BYTES) {
        throw new IOException("a compressed block has an impossible size");
      }
    }
    if (size >= LargeBuffers.MIN_BYTES) {
      gate.accept(size);
    }
    byte[] message = LargeBuffers.allocate((int) size);
    int at = 0;
    for (PackedBlock block : packed.getBlocksList()) {
      if (block.getContent().size() == block.getSize()) {
        block.getContent().copyTo(message, at);
      } else {
        byte[] plain = by.unpack(MessageBytes.unwrap(block.getContent()), block.getSize());
        System.arraycopy(plain, 0, message, at, plain.length);
      }
      at += block.getSize();
    }
    return message;
  }
}
