// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bson.BsonArray;
import org.bson.BsonString;
import org.graalvm.polyglot.Value;

/** Hashes and random bytes, for the module {@code crypto}. */
final class CryptoCalls {
  private static final List<String> HASHES =
      List.of(
          "md5",
          "sha1",
          "sha224",
          "sha256",
          "sha384",
          "sha512",
          "sha3-224",
          "sha3-256",
          "sha3-384",
          "sha3-512");

  /** A hash or an HMAC that is being computed. */
  private record Digest(Consumer<byte[]> add, Supplier<byte[]> finish) {}

  private CryptoCalls() {}

  static void addTo(HostFunctions table, ScriptArguments crossing) {
    JsWriter writer = crossing.writer();
    SecureRandom random = new SecureRandom();
    table.add(
        "hashNames",
        arguments -> writer.write(new BsonArray(HASHES.stream().map(BsonString::new).toList())));
    table.add("startHash", arguments -> hash(arguments[0].asString()));
    table.add(
        "startHmac",
        arguments -> {
          Mac mac = hmac(arguments[0].asString(), JsReader.bytes(arguments[1]));
          return new Digest(mac::update, mac::doFinal);
        });
    table.add(
        "addToDigest",
        arguments -> {
          arguments[0].<Digest>asHostObject().add().accept(JsReader.bytes(arguments[1]));
          return null;
        });
    table.add(
        "finishDigest",
        arguments -> writer.bytes(arguments[0].<Digest>asHostObject().finish().get()));
    table.add("pbkdf2", arguments -> writer.bytes(pbkdf2(arguments)));
    table.add(
        "randomBytes",
        arguments -> {
          byte[] bytes = new byte[count(arguments[0], 0)];
          random.nextBytes(bytes);
          return writer.bytes(bytes);
        });
    table.add(
        "areEqualBytes",
        arguments ->
            MessageDigest.isEqual(JsReader.bytes(arguments[0]), JsReader.bytes(arguments[1])));
  }

  private static int count(Value value, int least) {
    if (!value.fitsInInt() || value.asInt() < least) {
      throw new IllegalArgumentException(value + " is no whole number of at least " + least);
    }
    return value.asInt();
  }

  /** The name in the JDK, such as SHA256 or SHA3-256. */
  private static String algorithm(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceFirst("^sha-", "sha");
    if (!HASHES.contains(plain)) {
      throw new IllegalArgumentException(
          "There is no hash '" + name + "', but " + String.join(", ", HASHES));
    }
    return plain.toUpperCase(Locale.ROOT);
  }

  private static Digest hash(String name) {
    try {
      MessageDigest digest = MessageDigest.getInstance(algorithm(name));
      return new Digest(digest::update, digest::digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  private static Mac hmac(String name, byte[] key) {
    try {
      Mac mac = Mac.getInstance("Hmac" + algorithm(name));
      // the JDK refuses an empty key, which HMAC pads to the same zeros
      mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, mac.getAlgorithm()));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /** PBKDF2 of RFC 8018; that of the JDK takes only text as a password. */
  private static byte[] pbkdf2(Value[] arguments) {
    Mac mac = hmac(arguments[0].asString(), JsReader.bytes(arguments[1]));
    byte[] salt = JsReader.bytes(arguments[2]);
    int rounds = count(arguments[3], 1);
    byte[] key = new byte[count(arguments[4], 0)];
    for (int at = 0; at < key.length; at += mac.getMacLength()) {
      int block = at / mac.getMacLength() + 1;
      byte[] last = ByteBuffer.allocate(salt.length + 4).put(salt).putInt(block).array();
      for (int round = 0; round < rounds; round++) {
        last = mac.doFinal(last);
        for (int i = 0; i < last.length && at + i < key.length; i++) {
          key[at + i] ^= last[i];
        }
      }
    }
    return key;
  }
}
