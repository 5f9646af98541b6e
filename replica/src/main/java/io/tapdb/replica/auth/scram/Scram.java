// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.StringPreparation;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.identity.Mechanism;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** The two variants of SCRAM, and how each derives keys from a password. */
public enum Scram {
  SHA_1(Mechanism.SCRAM_SHA_1, 20),
  SHA_256(Mechanism.SCRAM_SHA_256, 32);

  /** The block index that PBKDF2 appends makes a salt as long as a key. */
  private static final int BLOCK_INDEX_BYTES = 4;

  private final Mechanism mechanism;
  private final int keyBytes;

  Scram(Mechanism mechanism, int keyBytes) {
    this.mechanism = mechanism;
    this.keyBytes = keyBytes;
  }

  /** The variant behind a mechanism; null if it is not one of SCRAM. */
  public static Scram of(Mechanism mechanism) {
    return mechanism == Mechanism.SCRAM_SHA_1
        ? SHA_1
        : mechanism == Mechanism.SCRAM_SHA_256 ? SHA_256 : null;
  }

  public Mechanism mechanism() {
    return mechanism;
  }

  public int keyBytes() {
    return keyBytes;
  }

  public int saltBytes() {
    return keyBytes - BLOCK_INDEX_BYTES;
  }

  /** A method rather than a field, so that the library is loaded by the first login. */
  ScramMechanism functions() {
    return this == SHA_1 ? ScramMechanism.SCRAM_SHA_1 : ScramMechanism.SCRAM_SHA_256;
  }

  public byte[] hmac(byte[] key, byte[] message) {
    return ScramFunctions.hmac(functions(), key, message);
  }

  /** What this variant takes as the password: SHA-1 a digest with the user's name. */
  public String secret(String user, String password) {
    if (this == SHA_256) {
      return password;
    }
    try {
      byte[] text = (user + ":mongo:" + password).getBytes(UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(text));
    } catch (NoSuchAlgorithmException missing) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "SCRAM-SHA-1 needs MD5, which this JVM lacks");
    }
  }

  /**
   * Derives what is stored for a {@link #secret}, with a new salt; takes milliseconds.
   *
   * @throws TapdbException if SASLprep forbids the password
   */
  public Credential credential(String secret, int iterations, RandomGenerator random) {
    byte[] salt = new byte[saltBytes()];
    random.nextBytes(salt);
    return credential(secret, iterations, salt);
  }

  /** The same with a given salt. */
  public Credential credential(String secret, int iterations, byte[] salt) {
    byte[] salted = salted(secret, iterations, salt);
    return new Credential(
        iterations,
        salt,
        ScramFunctions.storedKey(functions(), ScramFunctions.clientKey(functions(), salted)),
        ScramFunctions.serverKey(functions(), salted));
  }

  /** The salted password of a {@link #secret}; takes milliseconds. */
  public byte[] salted(String secret, int iterations, byte[] salt) {
    // SASLprep leaves printable ASCII as it is, and its tables take time to load
    boolean plain = secret.chars().allMatch(c -> c >= ' ' && c <= '~');
    StringPreparation preparation =
        plain ? StringPreparation.NO_PREPARATION : StringPreparation.SASL_PREPARATION;
    try {
      return ScramFunctions.saltedPassword(
          functions(), preparation, asOfUnicode32(secret).toCharArray(), salt, iterations);
    } catch (IllegalArgumentException | IndexOutOfBoundsException forbidden) {
      // the library's message would show a character of the password
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the password is not allowed by SASLprep (RFC 4013): it is empty, mixes writing"
              + " directions, or has a control character or one that Unicode 3.2 lacks");
    }
  }

  /**
   * Normalises the five ideographs that Unicode has corrected since version 3.2, which SASLprep
   * prescribes; the JDK would apply the corrections.
   */
  private static String asOfUnicode32(String password) {
    int[] prepared =
        password
            .codePoints()
            .map(
                each ->
                    switch (each) {
                      case 0x2F868 -> 0x2136A;
                      case 0x2F874 -> 0x5F33;
                      case 0x2F91F -> 0x43AB;
                      case 0x2F95F -> 0x7AAE;
                      case 0x2F9BF -> 0x4D57;
                      default -> each;
                    })
            .toArray();
    return new String(prepared, 0, prepared.length);
  }
}
