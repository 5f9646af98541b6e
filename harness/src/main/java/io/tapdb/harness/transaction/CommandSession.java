// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.transaction;

import io.tapdb.driver.TapClient;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.bson.BsonBinary;
import org.bson.BsonBinarySubType;
import org.bson.BsonDocument;

/** A session whose transactions are sent as plain commands; for one thread. */
public final class CommandSession {
  private final TapClient client;
  private final BsonDocument id;
  private long number;

  /** A new session. */
  public CommandSession(TapClient client) {
    this.client = client;
    UUID uuid = UUID.randomUUID();
    byte[] bytes =
        ByteBuffer.allocate(2 * Long.BYTES)
            .putLong(uuid.getMostSignificantBits())
            .putLong(uuid.getLeastSignificantBits())
            .array();
    this.id = new BsonDocument("id", new BsonBinary(BsonBinarySubType.UUID_STANDARD, bytes));
  }

  /** The next transaction; nothing is sent before its first command. */
  public CommandTransaction begin() {
    return new CommandTransaction(client, id, ++number);
  }
}
