// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ongres.scram.common.ScramMechanism;
import io.tapdb.driver.TapException;
import io.tapdb.testkit.ScramCases;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The messages of SCRAM, compared with the examples of the drivers' specification. */
class ScramExchangeTest {
  private static final String SALT = "W22ZaJ0SNY7soEsUEjb6gQ==";

  private static Credential credential(String user, String password) {
    return new Credential(user, password, "admin", null);
  }

  private static byte[] key(String password) {
    return credential("user", password).keys(ScramMechanism.SCRAM_SHA_256, SALT, 4096).client;
  }

  @ParameterizedTest
  @MethodSource("io.tapdb.testkit.ScramCases#exchanges")
  void answersAsInTheExamples(ScramCases.Exchange example) {
    Mechanism mechanism = Mechanism.valueOf("SCRAM_" + example.mechanism());
    ScramExchange exchange =
        new ScramExchange(credential("user", "pencil"), mechanism, example.nonce());
    assertThat(exchange.first()).isEqualTo("n,,n=user,r=" + example.nonce());
    assertThat(exchange.proof(example.challenge())).isEqualTo(example.answer());
    exchange.verify(example.signature());
  }

  @ParameterizedTest
  @MethodSource("io.tapdb.testkit.ScramCases#refusedChallenges")
  void aWeakOrEndlessChallengeIsRefused(String challenge) {
    ScramExchange exchange =
        new ScramExchange(credential("user", "pencil"), Mechanism.SCRAM_SHA_256, ScramCases.NONCE);
    assertThatThrownBy(() -> exchange.proof(challenge)).isInstanceOf(TapException.class);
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

  @ParameterizedTest
  @MethodSource("io.tapdb.testkit.ScramCases#equalPasswords")
  void passwordsArePrepared(List<String> pair) {
    assertThat(key(pair.getFirst())).isEqualTo(key(pair.getLast()));
  }

  @ParameterizedTest
  @MethodSource("io.tapdb.testkit.ScramCases#forbiddenPasswords")
  void forbiddenPasswordsAreRefused(String password) {
    assertThatThrownBy(() -> key(password)).isInstanceOf(TapException.class);
  }

  @Test
  void theLimitOfIterationsIsTheMostThatANodeStores() {
    ScramExchange exchange =
        new ScramExchange(credential("user", "pencil"), Mechanism.SCRAM_SHA_256, "abc");
    assertThatThrownBy(() -> exchange.proof("r=abcdef,s=" + SALT + ",i=10000001"))
        .hasMessageContaining("at most " + ScramCases.MAX_ITERATIONS + ".");
  }
}
