// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.util.List;

/** The cases that both SCRAM clients must pass: the driver's, and the one of nodes and tools. */
public final class ScramCases {
  /** The highest iteration count that a node may store, and so a client must compute. */
  public static final int MAX_ITERATIONS = 10_000_000;

  /** The client's nonce in {@link #refusedChallenges}. */
  public static final String NONCE = "abc";

  /** The messages of a login of {@code user} with the password {@code pencil}. */
  public record Exchange(
      String mechanism, String nonce, String challenge, String answer, String signature) {}

  private ScramCases() {}

  /** The examples of RFC 7677 and of the specification of MongoDB's drivers. */
  public static List<Exchange> exchanges() {
    String sha256 = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    String sha1 = "r=fyko+d2lbbFgONRv9qkxdawLHo+Vgk7qvUOKUwuWLIWg4l/9SraGMHEE";
    return List.of(
        new Exchange(
            "SHA_256",
            "rOprNGfwEbeRWgbNEkqO",
            sha256 + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
            "c=biws," + sha256 + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
            "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="),
        new Exchange(
            "SHA_1",
            "fyko+d2lbbFgONRv9qkxdawL",
            sha1 + ",s=rQ9ZY3MntBeuP3E1TDVC4w==,i=10000",
            "c=biws," + sha1 + ",p=MC2T8BvbmWRckDw8oWl5IVghwCY=",
            "v=UMWeI25JD1yNYZRMpZ4VHvhZ9e0="));
  }

  /** Challenges that are foreign, weak, endless or incomplete. */
  public static List<String> refusedChallenges() {
    return List.of(
        "r=other,s=AQ==,i=4096",
        "r=abcdef,s=AQ==,i=1",
        "r=abcdef,s=AQ==,i=4095",
        "r=abcdef,s=AQ==,i=" + (MAX_ITERATIONS + 1),
        "r=abcdef,s=AQ==,i=999999999",
        "r=abcdef,s=,i=4096",
        "r=abcdef");
  }

  /** Pairs of passwords that SASLprep makes equal; it normalises as Unicode 3.2 does. */
  public static List<List<String>> equalPasswords() {
    return List.of(
        List.of("I\u00adX", "IX"),
        List.of("\u2168", "IX"),
        List.of("a\u00a0b", "a b"),
        List.of("\u00aa", "a"),
        ideographs(0x2F868, 0x2136A),
        ideographs(0x2F874, 0x5F33),
        ideographs(0x2F91F, 0x43AB),
        ideographs(0x2F95F, 0x7AAE),
        ideographs(0x2F9BF, 0x4D57));
  }

  private static List<String> ideographs(int typed, int prepared) {
    return List.of(Character.toString(typed), Character.toString(prepared));
  }

  /** Passwords that SASLprep forbids. */
  public static List<String> forbiddenPasswords() {
    return List.of("bell\u0007", "\u06271", "\u00ad", "a\ud800");
  }
}
