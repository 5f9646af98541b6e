// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.rehearsal;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * One connection and one session, whose messages have the form that MongoDB's drivers give them.
 * Compiled code is made for the branches that it has seen, so that form matters.
 */
final class ScriptClient implements Closeable {
  private static final int OP_QUERY = 2004;
  private static final int OP_MSG = 2013;

  /** Header and flags. */
  private static final int BEFORE_SECTIONS = 20;

  private static final int BEFORE_BODY = BEFORE_SECTIONS + 1;
  private static final Doc HELLO =
      Json.parse(
          """
          {isMaster: 1, helloOk: true,
            client: {driver: {name: 'rehearsal', version: '1'}, os: {type: 'any'}}}
          """);

  private static final int UUID_SUBTYPE = 4;
  private static final String CLUSTER_TIME = "$clusterTime";

  private final Socket socket;
  private final DataInputStream in;
  private final Doc session;
  private Value clusterTime = Value.MISSING;
  private long transaction;
  private int messages;
  private byte[] last;

  ScriptClient(Socket socket, byte[] sessionId) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.session = new DocWriter().put("id", Value.binary(UUID_SUBTYPE, sessionId)).build();
  }

  /** Begins the connection in the older form of a message, as drivers do. */
  void greet() throws IOException {
    byte[] namespace = "admin.$cmd\0".getBytes(StandardCharsets.US_ASCII);
    int length = BEFORE_SECTIONS + namespace.length + 2 * Integer.BYTES + HELLO.length();
    byte[] bytes = new byte[length];
    begin(bytes, OP_QUERY).put(namespace).putInt(0).putInt(-1).put(HELLO.toByteArray());
    socket.getOutputStream().write(bytes);
    read();
  }

  /** The number for the session's next retryable write or transaction. */
  long nextTransaction() {
    return ++transaction;
  }

  /** Sends a command, and returns its reply. */
  Doc call(String database, DocWriter command) throws IOException {
    send(database, command);
    return receive();
  }

  void send(String database, DocWriter command) throws IOException {
    send(database, command, "", List.of());
  }

  /** Sends a command with one of its arrays as a sequence of documents, unless that is empty. */
  void send(String database, DocWriter command, String array, List<Doc> documents)
      throws IOException {
    Doc body =
        command.put("$db", database).put(CLUSTER_TIME, clusterTime).put("lsid", session).build();
    byte[] name = (array + '\0').getBytes(StandardCharsets.US_ASCII);
    int sequence = Integer.BYTES + name.length;
    for (Doc each : documents) {
      sequence += each.length();
    }
    int length = BEFORE_BODY + body.length() + (documents.isEmpty() ? 0 : 1 + sequence);
    last = new byte[length];
    ByteBuffer message = begin(last, OP_MSG).put((byte) 0);
    message.put(body.bytes(), body.offset(), body.length());
    if (!documents.isEmpty()) {
      message.put((byte) 1).putInt(sequence).put(name);
      documents.forEach(each -> message.put(each.bytes(), each.offset(), each.length()));
    }
    socket.getOutputStream().write(last);
  }

  /** Waits for the reply, and has the same message answered once more. */
  void receiveAndRepeat() throws IOException {
    receive();
    socket.getOutputStream().write(last);
    receive();
  }

  /**
   * Waits for the next reply.
   *
   * @throws IOException also if the command or one of its writes has failed
   */
  Doc receive() throws IOException {
    Doc reply = Doc.at(read(), BEFORE_BODY - Integer.BYTES);
    if (reply.has("errmsg") || reply.has("writeErrors") || reply.has("writeConcernError")) {
      throw new IOException("a request has failed: " + reply);
    }
    clusterTime = reply.get(CLUSTER_TIME);
    return reply;
  }

  /** The next message, without its length. */
  private byte[] read() throws IOException {
    byte[] message = new byte[Integer.reverseBytes(in.readInt()) - Integer.BYTES];
    in.readFully(message);
    return message;
  }

  private ByteBuffer begin(byte[] bytes, int opCode) {
    ByteBuffer message = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    return message.putInt(bytes.length).putInt(++messages).putInt(0).putInt(opCode).putInt(0);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
