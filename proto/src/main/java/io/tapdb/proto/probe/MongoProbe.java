// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLEngine;

/**
 * Asks a host for its {@code buildInfo} in MongoDB's wire protocol, which needs no login. TapDB
 * answers that too, but with a field of its own.
 */
public final class MongoProbe {
  /** What to say after the name of a host that is MongoDB. */
  public static final String FINDING =
      "it is MongoDB, not TapDB; tapdb migrate moves data between the two, and tapdb restore reads a mongodump";

  private static final int TIMEOUT_MILLIS = 2000;
  private static final int OP_MSG = 2013;
  private static final int OP_CODE_AT = 12;
  private static final int MAX_REPLY_BYTES = 64 << 10;

  /** The header, the flags, and the kind of the only section. */
  private static final int PREFIX_BYTES = 21;

  /** {@code {buildInfo: 1, $db: "admin"}} */
  private static final byte[] COMMAND =
      "#\0\0\0\20buildInfo\0\1\0\0\0\2$db\0\6\0\0\0admin\0\0".getBytes(StandardCharsets.ISO_8859_1);

  private MongoProbe() {}

  /**
   * Blocks for up to two seconds; false if the host does not tell.
   *
   * @param tls an unused engine of a client; null for a plain connection
   */
  public static boolean isMongoDb(String host, int port, SSLEngine tls) {
    try (Exchange exchange = new Exchange(tls, TIMEOUT_MILLIS)) {
      exchange.connect(new InetSocketAddress(host, port));
      ByteBuffer request = buffer(PREFIX_BYTES + COMMAND.length);
      request.putInt(0, request.capacity()).putInt(OP_CODE_AT, OP_MSG).put(PREFIX_BYTES, COMMAND);
      ByteBuffer reply = buffer(MAX_REPLY_BYTES);
      while (reply.position() < Math.max(PREFIX_BYTES, reply.getInt(0))) {
        exchange.step(request, reply);
      }
      String fields =
          new String(
              reply.array(), reply.arrayOffset(), reply.position(), StandardCharsets.ISO_8859_1);
      return reply.getInt(OP_CODE_AT) == OP_MSG
          && fields.contains("\4versionArray\0")
          && !fields.contains("\2tapdbVersion\0");
    } catch (IOException other) {
      return false;
    }
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
