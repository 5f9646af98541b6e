// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * OP_QUERY, which is supported only for opening a connection: clients do not know the server's
 * version yet, and older drivers also ask for its build and log in that way.
 */
final class OpQuery {
  private static final String COMMANDS = ".$cmd";
  private static final Set<String> AFTER_HELLO =
      Set.of("buildInfo", "buildinfo", "saslStart", "saslContinue", "authenticate");
  private static final int NESTING = 100;
  private static final int SKIP_AND_COUNT = 8;

  private OpQuery() {}

  /** Parses the message that fills the buffer. */
  static Request read(ByteBuf message, Compression compression) throws MalformedMessage {
    int name = message.readerIndex() + Header.BYTES + 4;
    int end = message.writerIndex();
    int nameEnd = name < end ? ByteBufUtil.indexOf(message, name, end, (byte) 0) : -1;
    int document = nameEnd + 1 + SKIP_AND_COUNT;
    if (nameEnd < 0 || end - document < 5) {
      throw new MalformedMessage("an OP_QUERY that is cut off");
    }
    int length = message.getIntLE(document);
    if (length < 5 || length > end - document) {
      throw new MalformedMessage("an OP_QUERY with a document whose length does not fit");
    }
    String namespace = message.toString(name, nameEnd - name, StandardCharsets.UTF_8);
    if (!namespace.endsWith(COMMANDS)) {
      return Request.refused(Header.id(message), compression, LegacyOpcodes.reply("OP_QUERY"));
    }
    byte[] query = LargeBuffers.allocate(length);
    message.getBytes(document, query);
    Doc command = command(query);
    String asked = String.valueOf(command.firstName());
    if (!isHello(asked) && !AFTER_HELLO.contains(asked)) {
      return Request.refused(Header.id(message), compression, LegacyOpcodes.replyToCommand(asked));
    }
    return new Request(
        Header.id(message),
        new Request.Form(Header.OP_QUERY, 0, compression),
        namespace.substring(0, namespace.length() - COMMANDS.length()),
        command.toByteArray());
  }

  private static Doc command(byte[] query) throws MalformedMessage {
    String problem = BsonCheck.problem(query, 0, query.length, NESTING);
    if (problem != null) {
      throw new MalformedMessage("an OP_QUERY that is not valid BSON: " + problem);
    }
    Doc command = new Doc(query);
    Value wrapped = command.get("$query");
    return wrapped.isDocument() ? wrapped.doc().detached() : command;
  }

  static boolean isHello(String name) {
    return name.equals("hello") || name.equalsIgnoreCase("isMaster");
  }
}
