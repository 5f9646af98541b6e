// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.tapdb.proto.v1.Packed;
import io.tapdb.proto.v1.PackedBlock;
import io.tapdb.server.wire.Compression;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PackingTest {
  private static final Packing ALL = Packing.of(List.of("zstd", "snappy", "zlib"));

  private static Optional<Packed> pack(byte[] message) {
    return Packing.pack(Compression.ZLIB, ByteString.copyFrom(message));
  }

  private static byte[] noise(Random random, int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return bytes;
  }

  @ParameterizedTest
  @EnumSource(names = {"ZSTD", "SNAPPY", "ZLIB"})
  void anyMixOfNoiseAndRepetitionComesBack(Compression by) throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 10; round++) {
      byte[] message = noise(random, Packing.MIN_BYTES + random.nextInt(5 * Packing.BLOCK_BYTES));
      Arrays.fill(message, 0, message.length / 2, (byte) round);
      Packed packed = Packing.pack(by, ByteString.copyFrom(message)).orElseThrow();
      assertThat(packed.getSerializedSize()).isLessThan(message.length * 3 / 4);
      assertThat(ALL.unpack(packed, size -> {})).isEqualTo(message);
    }
  }

  @Test
  void whatIsShortOrDoesNotShrinkStaysAsItIs() {
    assertThat(pack(new byte[Packing.MIN_BYTES - 1])).isEmpty();
    assertThat(pack(noise(new Random(1), 1 << 20))).isEmpty();
  }

  @Test
  void theGateSeesTheSizeAfterUnpacking() throws IOException {
    List<Long> asked = new ArrayList<>();
    assertThat(ALL.unpack(pack(new byte[1 << 20]).orElseThrow(), asked::add)).hasSize(1 << 20);
    assertThat(asked).containsExactly(1L << 20);
  }

  @Test
  void damageIsRefused() {
    Packed sound = pack(new byte[10_000]).orElseThrow();
    PackedBlock block = sound.getBlocks(0);
    for (Packed.Builder damaged :
        List.of(
            sound.toBuilder().setCompressor("lzma"),
            sound.toBuilder().setBlocks(0, block.toBuilder().setSize(-1)),
            sound.toBuilder().setBlocks(0, block.toBuilder().setSize(9999)),
            sound.toBuilder().setBlocks(0, block.toBuilder().setSize(Integer.MAX_VALUE)),
            sound.toBuilder().setBlocks(0, block.toBuilder().clearContent()))) {
      assertThatThrownBy(() -> ALL.unpack(damaged.build(), size -> {}))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void theCallersFirstCommonCompressorIsChosenForAnotherMachine() throws IOException {
    InetAddress here = InetAddress.getByAddress(new byte[] {10, 0, 0, 1});
    InetAddress there = InetAddress.getByAddress(new byte[] {10, 0, 0, 2});
    InetAddress loopback = InetAddress.getLoopbackAddress();
    assertThat(ALL.choose("lzma,snappy,zstd", here, there)).contains(Compression.SNAPPY);
    assertThat(Packing.NONE.choose("zstd", here, there)).isEmpty();
    assertThat(ALL.choose("zstd", here, here)).isEmpty();
    assertThat(ALL.choose("zstd", loopback, loopback)).isEmpty();
    // the proxy of a service mesh passes other machines' connections on from a loopback address
    assertThat(ALL.choose("zstd", here, loopback)).contains(Compression.ZSTD);
  }
}
