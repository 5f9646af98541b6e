// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.auth.account.User;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeClock;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Short-lived tokens, which stand for a login where calls have no connection of their own.
 * Thread-safe.
 *
 * <p>A token names its user and its end, and is signed together with the user's id and keys, so
 * nothing is stored for it, and it ends when the user is dropped or gets another password. That of
 * a member is signed with the members' keys, and ends when those change. The signing key never
 * leaves the process: one that was replicated would let every reader of the oplog or of a backup
 * make tokens.
 */
final class Tokens {
  private static final int SIGNATURE_BYTES = 32;
  private static final int MAX_CHARACTERS = 16_000;

  private final UserDirectoryCache cache;
  private final Proofs proofs;
  private final NodeClock clock;
  private final RandomGenerator random;
  private volatile byte[] key;

  Tokens(UserDirectoryCache cache, Proofs proofs, NodeClock clock, RandomGenerator random) {
    this.cache = cache;
    this.proofs = proofs;
    this.clock = clock;
    this.random = random;
  }

  /** A token for a user or member: in base64 the signature, the end, and the user's {@code _id}. */
  String issue(QualifiedName name, long seconds) {
    byte[] id = name.id().getBytes(UTF_8);
    long end = clock.nanos() + TimeUnit.SECONDS.toNanos(seconds);
    byte[] claim = ByteBuffer.allocate(Long.BYTES + id.length).putLong(end).put(id).array();
    byte[] signature = sign(claim, name, cache.current().user(name));
    byte[] token =
        ByteBuffer.allocate(SIGNATURE_BYTES + claim.length).put(signature).put(claim).array();
    return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
  }

  /**
   * Who a token stands for.
   *
   * @throws TapdbException with the true reason if it stands for nobody
   */
  Identity verify(String text, Connection connection) {
    byte[] token = decode(text);
    int idAt = SIGNATURE_BYTES + Long.BYTES;
    String id = token.length > idAt ? new String(token, idAt, token.length - idAt, UTF_8) : "";
    int dot = id.indexOf('.');
    if (dot < 0) {
      throw Proofs.refused("the token is malformed");
    }
    QualifiedName name = new QualifiedName(id.substring(dot + 1), id.substring(0, dot));
    UserDirectory directory = cache.current();
    User user = directory.user(name);
    byte[] claim = Arrays.copyOfRange(token, SIGNATURE_BYTES, token.length);
    if (!MessageDigest.isEqual(sign(claim, name, user), Arrays.copyOf(token, SIGNATURE_BYTES))
        || (user == null && !Proofs.isMember(name))) {
      throw Proofs.refused(
          "the token is not of this process, or its user was dropped or has another password or key");
    }
    if (ByteBuffer.wrap(claim).getLong() - clock.nanos() <= 0) {
      throw Proofs.refused("the token has expired");
    }
    return Proofs.isMember(name)
        ? proofs.member(connection)
        : Proofs.admitted(directory.account(name), connection);
  }

  private static byte[] decode(String text) {
    try {
      return text.length() > MAX_CHARACTERS ? new byte[0] : Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException malformed) {
      return new byte[0];
    }
  }

  private byte[] sign(byte[] claim, QualifiedName name, User user) {
    DocWriter signed = new DocWriter(512).put("claim", Value.binary(0, claim));
    if (Proofs.isMember(name)) {
      signed.put("keys", String.join(" ", proofs.keysOfMembers()));
    } else if (user != null) {
      signed.put("userId", user.userId()).copyAll(User.credentialsDoc(user.credentials()));
    }
    return Scram.SHA_256.hmac(key == null ? drawKey() : key, signed.build().toByteArray());
  }

  private synchronized byte[] drawKey() {
    if (key == null) {
      byte[] drawn = new byte[SIGNATURE_BYTES];
      random.nextBytes(drawn);
      key = drawn;
    }
    return key;
  }
}
