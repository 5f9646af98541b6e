// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ongres.scram.common.ScramMechanism;
import io.tapdb.driver.TapException;
import org.junit.jupiter.api.Test;

/** The messages of SCRAM, compared with the examples of the drivers' specification. */
class ScramExchangeTest {
  private static final String SALT = "W22ZaJ0SNY7soEsUEjb6gQ==";

  private static Credential credential(String user, String password) {
    return new Credential(user, password, "admin", null);
  }

  private static byte[] key(String password) {
    return credential("user", password).keys(ScramMechanism.SCRAM_SHA_256, SALT, 4096).client;
  }

  @Test
  void sha256() {
    ScramExchange exchange =
        new ScramExchange(
            credential("user", "pencil"), Mechanism.SCRAM_SHA_256, "rOprNGfwEbeRWgbNEkqO");
    String nonce = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    assertThat(exchange.first()).isEqualTo("n,,n=user,r=rOprNGfwEbeRWgbNEkqO");
    assertThat(exchange.proof(nonce + ",s=" + SALT + ",i=4096"))
        .isEqualTo("c=biws," + nonce + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
    exchange.verify("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
  }

  @Test
  void sha1TakesADigestOfThePassword() {
    ScramExchange exchange =
        new ScramExchange(
            credential("user", "pencil"), Mechanism.SCRAM_SHA_1, "fyko+d2lbbFgONRv9qkxdawL");
    String nonce = "r=fyko+d2lbbFgONRv9qkxdawLHo+Vgk7qvUOKUwuWLIWg4l/9SraGMHEE";
    assertThat(exchange.proof(nonce + ",s=rQ9ZY3MntBeuP3E1TDVC4w==,i=10000"))
        .isEqualTo("c=biws," + nonce + ",p=MC2T8BvbmWRckDw8oWl5IVghwCY=");
    exchange.verify("v=UMWeI25JD1yNYZRMpZ4VHvhZ9e0=");
  }

  @Test
  void passwordsArePreparedButNamesOnlyEscaped() {
    assertThat(key("I\u00ADX")).isEqualTo(key("\u2168")).isEqualTo(key("IX"));
    assertThat(new ScramExchange(credential("\u2168,=", "x"), Mechanism.SCRAM_SHA_256, "n").first())
        .isEqualTo("n,,n=\u2168=2C=3D,r=n");
    assertThatThrownBy(() -> key("a\u0007")).hasMessageContaining("does not allow").hasNoCause();
  }

  @Test
  void keysAreDerivedAgainOnlyForAnotherSalt() {
    Credential credential = credential("user", "pencil");
    Credential.Keys first = credential.keys(ScramMechanism.SCRAM_SHA_256, SALT, 4096);
    assertThat(credential.keys(ScramMechanism.SCRAM_SHA_256, SALT, 4096)).isSameAs(first);
    assertThat(credential.keys(ScramMechanism.SCRAM_SHA_256, "AQID", 4096).client)
        .isNotEqualTo(first.client);
  }

  @Test
  void passwordsAreNormalisedAsInUnicode32() {
    assertThat(key("a" + Character.toString(0x2F868)))
        .isEqualTo(key("a" + Character.toString(0x2136A)));
    assertThatThrownBy(() -> key("\u00ad")).isInstanceOf(TapException.class);
  }

  @Test
  void anEndlessChallengeIsRefused() {
    ScramExchange exchange =
        new ScramExchange(credential("user", "pencil"), Mechanism.SCRAM_SHA_256, "abc");
    assertThatThrownBy(() -> exchange.proof("r=abcdef,s=" + SALT + ",i=10000001"))
        .hasMessageContaining("at most 10000000");
  }
}
