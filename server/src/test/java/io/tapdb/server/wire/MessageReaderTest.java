// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static io.tapdb.server.wire.WireClient.body;
import static io.tapdb.server.wire.WireClient.checked;
import static io.tapdb.server.wire.WireClient.join;
import static io.tapdb.server.wire.WireClient.message;
import static io.tapdb.server.wire.WireClient.packed;
import static io.tapdb.server.wire.WireClient.section;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class MessageReaderTest {
  private static final int MAX_BYTES = 1 << 20;
  private static final Doc PING = Json.parse("{ping: 1, $db: 'admin'}");

  private static Request read(byte[] message) throws MalformedMessage {
    return MessageReader.read(Unpooled.wrappedBuffer(message), MAX_BYTES);
  }

  private static void refused(byte[] message, String because) {
    assertThatThrownBy(() -> read(message))
        .isInstanceOf(MalformedMessage.class)
        .hasMessageContaining(because);
  }

  private static byte[] opMsg(byte[]... parts) {
    return message(7, Header.OP_MSG, join(parts));
  }

  private static byte[] flags(int flags) {
    return new byte[] {(byte) flags, (byte) (flags >> 8), (byte) (flags >> 16), 0};
  }

  @Test
  void aBodyIsTheCommand() throws Exception {
    Request request = read(opMsg(body(0, PING)));
    assertThat(request.command()).isEqualTo(PING.toByteArray());
    assertThat(request.id()).isEqualTo(7);
    assertThat(request.database()).isNull();
    assertThat(request.isUnacknowledged()).isFalse();
    assertThat(request.allowsExhaust()).isFalse();
  }

  @Test
  void flagsSayWhetherAReplyIsWanted() throws Exception {
    assertThat(read(opMsg(body(OpMsg.MORE_TO_COME, PING))).isUnacknowledged()).isTrue();
    assertThat(read(opMsg(body(OpMsg.EXHAUST_ALLOWED, PING))).allowsExhaust()).isTrue();
    assertThat(read(opMsg(body(1 << 30, PING))).isUnacknowledged())
        .as("a flag that nobody has to know")
        .isFalse();
    refused(opMsg(body(4, PING)), "unknown flags");
  }

  @Test
  void sequencesStandWhereArraysWould() throws Exception {
    Doc insert = Json.parse("{insert: 'c', $db: 'test'}");
    DocWriter expected = new DocWriter().copyAll(insert).openArray("documents");
    List<Doc> documents = new ArrayList<>();
    for (int i = 0; i < 1234; i++) {
      documents.add(new DocWriter().put("_id", i).build());
      expected.add(documents.getLast());
    }
    expected.close().openArray("none").close();
    byte[] sequence = section("documents", documents.toArray(Doc[]::new));
    byte[] empty = section("none");
    byte[] behind = opMsg(body(0, insert), sequence, empty);
    assertThat(read(behind).command()).isEqualTo(expected.build().toByteArray());
    byte[] before = opMsg(flags(0), sequence, new byte[] {OpMsg.BODY}, insert.toByteArray(), empty);
    assertThat(read(before).command()).isEqualTo(read(behind).command());
  }

  @Test
  void aMessageWithoutRightSectionsIsRefused() {
    refused(opMsg(), "without flags");
    refused(opMsg(flags(0)), "without a body");
    refused(opMsg(body(0, PING), new byte[] {OpMsg.BODY}, PING.toByteArray()), "two bodies");
    refused(opMsg(body(0, PING), new byte[] {2}), "section of kind 2");
    refused(opMsg(body(0, PING), new byte[] {1, 3, 0, 0, 0}), "sequence whose length");
    refused(opMsg(body(0, PING), new byte[] {1, 6, 0, 0, 0, 'a', 'b'}), "sequence whose");
    byte[] cut = section("a", PING);
    cut[cut.length - 1] = 1;
    refused(opMsg(body(0, PING), cut), "document whose length");
    byte[] lies = body(0, PING);
    lies[5]++;
    refused(opMsg(lies), "document whose length");
  }

  @Test
  void aChecksumIsChecked() throws Exception {
    byte[] message = checked(3, body(OpMsg.CHECKSUM_PRESENT, PING));
    assertThat(read(message).command()).isEqualTo(PING.toByteArray());
    for (int at = 4; at < message.length; at++) {
      byte[] damaged = message.clone();
      damaged[at] = (byte) (damaged[at] ^ 0x10);
      assertThatThrownBy(() -> read(damaged)).isInstanceOf(MalformedMessage.class);
    }
    refused(opMsg(flags(OpMsg.CHECKSUM_PRESENT)), "checksum");
  }

  @Test
  void aConnectionMayBeOpenedWithTheOlderMessage() throws Exception {
    assertThat(read(query("admin.$cmd", Json.parse("{isMaster: 1, helloOk: true}"))))
        .satisfies(
            request -> {
              assertThat(request.database()).isEqualTo("admin");
              assertThat(new Doc(request.command()).firstName()).isEqualTo("isMaster");
            });
    Request wrapped =
        read(query("admin.$cmd", Json.parse("{$query: {ismaster: 1}, $readPreference: {}}")));
    assertThat(new Doc(wrapped.command()).firstName()).isEqualTo("ismaster");
    for (String name : List.of("buildinfo", "saslStart", "saslContinue", "authenticate")) {
      Request login = read(query("shop.$cmd", Json.parse("{" + name + ": 1}")));
      assertThat(login.refusal()).isNull();
      assertThat(login.database()).isEqualTo("shop");
    }
    Doc ping = read(query("admin.$cmd", Json.parse("{ping: 1}"))).refusal();
    assertThat(ping.get("code").int32()).isEqualTo(352);
    assertThat(ping.get("errmsg").string()).contains("Unsupported OP_QUERY command: ping");
    for (int opCode : new int[] {2001, 2002, 2006, 2007}) {
      refused(message(1, opCode, new byte[50]), "no longer supported");
    }
    refused(message(1, Header.OP_QUERY, new byte[8]), "cut off");
  }

  private static byte[] query(String namespace, Doc document) {
    byte[] name = namespace.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    return message(
        1,
        Header.OP_QUERY,
        join(new byte[4], name, new byte[1], new byte[8], document.toByteArray()));
  }

  @Test
  void compressedMessagesAreUnpackedWithTheirChecksums() throws Exception {
    for (Compression each : Compression.values()) {
      Request plain = read(packed(opMsg(body(0, PING)), each));
      assertThat(plain.command()).isEqualTo(PING.toByteArray());
      assertThat(plain.form().compression()).isEqualTo(each);
      byte[] checked = checked(9, body(OpMsg.CHECKSUM_PRESENT, PING));
      assertThat(read(packed(checked, each)).command()).isEqualTo(PING.toByteArray());
      refused(packed(packed(opMsg(body(0, PING)), each), each), "inside another");
    }
  }

  @Test
  void headersOfCompressedMessagesAreChecked() throws Exception {
    refused(message(1, Header.OP_COMPRESSED, new byte[8]), "cut off");
    refused(
        message(1, Header.OP_COMPRESSED, join(new byte[] {0, 0, 0, 0, -1, -1, -1, 127, 0})),
        "bytes once it is unpacked");
    refused(
        message(1, Header.OP_COMPRESSED, new byte[] {0, 0, 0, 0, 1, 0, 0, 0, 9, 1}), "compressor");
    for (Compression each : Compression.values()) {
      byte[] message = packed(opMsg(body(0, PING)), each);
      for (int change : new int[] {-1, 1}) {
        byte[] other = message.clone();
        other[20] = (byte) (other[20] + change);
        assertThatThrownBy(() -> read(other)).as("%s", each).isInstanceOf(MalformedMessage.class);
      }
    }
  }

  @Test
  void arbitraryBytesAreParsedOrRejected() {
    Seeds.forEach(
        300,
        random -> {
          byte[] message = valid(random);
          int changes = random.nextInt(1, 6);
          for (int i = 0; i < changes; i++) {
            message[random.nextInt(message.length)] = (byte) random.nextInt();
          }
          try {
            Request request = read(message);
            Doc command = new Doc(request.command());
            BsonCheck.problem(command.bytes(), 0, command.length(), 100);
          } catch (MalformedMessage refused) {
            assertThat(refused.getMessage()).isNotEmpty();
          }
        });
  }

  private static byte[] valid(RandomGenerator random) {
    Doc insert = Json.parse("{insert: 'c', $db: 'test'}");
    byte[] plain = body(2 * random.nextInt(2), insert);
    byte[] message =
        switch (random.nextInt(4)) {
          case 0 -> opMsg(plain, section("documents", PING, PING));
          case 1 -> checked(1, body(1, insert));
          case 2 -> query("admin.$cmd", Json.parse("{hello: 1}"));
          default -> opMsg(plain);
        };
    try {
      return random.nextBoolean()
          ? packed(message, List.of(Compression.values()).get(random.nextInt(4)))
          : message;
    } catch (IOException impossible) {
      throw new AssertionError(impossible);
    }
  }
}
