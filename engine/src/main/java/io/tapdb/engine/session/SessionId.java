// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.session;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.UUID;

/** The id of a session: a UUID, and the digest of its user unless its client has not logged in. */
public final class SessionId {
  private static final int UUID_SUBTYPE = 4;
  private static final int UUID_BYTES = 16;

  private final Doc lsid;
  private final byte[] key;

  private SessionId(Doc lsid, byte[] key) {
    this.lsid = lsid;
    this.key = key;
  }

  /** The session with the id {@code {id: UUID}}, for which {@link #isId} must hold. */
  public static SessionId of(Doc lsid) {
    return of(lsid.get("id"), lsid.get("uid"));
  }

  /**
   * The session with that UUID, for which {@link #isId} must hold.
   *
   * @param user the digest of its user; missing for nobody
   */
  public static SessionId of(Value id, Value user) {
    DocWriter written = new DocWriter(80).put("id", id);
    byte[] key = id.binaryData();
    if (user.type() == BsonTypes.BINARY) {
      written.put("uid", user);
      byte[] digest = user.binaryData();
      key = Arrays.copyOf(key, UUID_BYTES + digest.length);
      System.arraycopy(digest, 0, key, UUID_BYTES, digest.length);
    }
    return new SessionId(new Doc(written.build().toByteArray()), key);
  }

  /** The session of that UUID. */
  public static SessionId of(UUID uuid) {
    byte[] bytes =
        java.nio.ByteBuffer.allocate(UUID_BYTES)
            .putLong(uuid.getMostSignificantBits())
            .putLong(uuid.getLeastSignificantBits())
            .array();
    return of(new DocWriter(32).put("id", Value.binary(UUID_SUBTYPE, bytes)).build());
  }

  /** The session with that key in tables. */
  static SessionId ofKey(byte[] key) {
    DocWriter lsid = new DocWriter(64).put("id", binary(UUID_SUBTYPE, key, 0, UUID_BYTES));
    if (key.length > UUID_BYTES) {
      lsid.put("uid", binary(0, key, UUID_BYTES, key.length));
    }
    return of(lsid.build());
  }

  private static Value binary(int subtype, byte[] from, int start, int end) {
    return Value.binary(subtype, Arrays.copyOfRange(from, start, end));
  }

  /** Whether a value can be the id of a session. */
  public static boolean isId(Value id) {
    return id.type() == BsonTypes.BINARY
        && id.binarySubtype() == UUID_SUBTYPE
        && id.length() == 5 + UUID_BYTES;
  }

  /** The form used in commands and log entries. */
  public Doc lsid() {
    return lsid;
  }

  /** The digest of its user; missing for nobody. */
  public Value user() {
    return lsid.get("uid");
  }

  /** The form used in the keys of tables; must not be modified. */
  byte[] key() {
    return key;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SessionId that && Arrays.equals(key, that.key);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(key);
  }

  @Override
  public String toString() {
    return lsid.toString();
  }
}
