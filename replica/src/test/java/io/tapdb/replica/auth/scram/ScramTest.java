// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.testkit.ScramCases;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SCRAM against the published examples, and with malformed messages. */
class ScramTest {
  private static final String NONCE = "rOprNGfwEbeRWgbNEkqO";
  private static final String SERVER_NONCE = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
  private static final String LAST =
      "c=biws,r=" + NONCE + SERVER_NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";

  private static Credential pencil() {
    return Scram.SHA_256.credential("pencil", 4096, ScramText.decode("W22ZaJ0SNY7soEsUEjb6gQ=="));
  }

  private static ScramExchange challenged() {
    ScramExchange exchange = ScramExchange.begin(Scram.SHA_256, "n,,n=user,r=" + NONCE);
    assertThat(exchange.challenge(pencil(), SERVER_NONCE))
        .isEqualTo("r=" + NONCE + SERVER_NONCE + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
    return exchange;
  }

  @ParameterizedTest
  @CsvSource({
    "SHA_256, W22ZaJ0SNY7soEsUEjb6gQ==, 4096, WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=,"
        + " wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=",
    "SHA_1, rQ9ZY3MntBeuP3E1TDVC4w==, 10000, p5z6n7Utqf+pLBkaeJk4T3eBOOA=,"
        + " lRrVHyqMX+OOqGvpcvv9anlA8IQ="
  })
  void keysAreThoseOfTheExamples(
      Scram scram, String salt, int iterations, String storedKey, String serverKey) {
    Doc stored =
        scram
            .credential(scram.secret("user", "pencil"), iterations, ScramText.decode(salt))
            .toDoc();
    assertThat(stored.get("storedKey").string()).isEqualTo(storedKey);
    assertThat(stored.get("serverKey").string()).isEqualTo(serverKey);
    assertThat(Credential.parse(scram, stored).toDoc().sameBytes(stored)).isTrue();
  }

  @Test
  void theExchangeOfRfc7677IsSigned() {
    assertThat(challenged().verify(LAST, List.of(pencil())))
        .isEqualTo("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
  }

  @Test
  void noChangeOfOneCharacterIsAccepted() {
    List<Credential> accepted = List.of(pencil());
    // the last character before the padding has bits that are not used
    for (int at = 0; at < LAST.length() - 2; at++) {
      ScramExchange exchange = ScramExchange.begin(Scram.SHA_256, "n,,n=user,r=" + NONCE);
      var unused = exchange.challenge(accepted.getFirst(), SERVER_NONCE);
      String changed =
          LAST.substring(0, at) + (char) (LAST.charAt(at) ^ 1) + LAST.substring(at + 1);
      try {
        assertThat(exchange.verify(changed, accepted)).as(changed).isNull();
      } catch (TapdbException malformed) {
        assertThat(malformed.code()).isEqualTo(ErrorCode.PROTOCOL_ERROR);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "n",
        "n,,",
        "n,,n=u",
        "n,,n=,r=x",
        "n,,n=u,r=",
        "n,,m=ext,n=u,r=x",
        "n,,n=a=b,r=x",
        "p=tls-unique,,n=u,r=x",
        "n,a=other,n=u,r=x",
        "n,,r=x,n=u",
        "n,,n=u,r=a b"
      })
  void aMalformedFirstMessageIsRefused(String message) {
    assertThatThrownBy(() -> ScramExchange.begin(Scram.SHA_256, message))
        .isInstanceOf(TapdbException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a,b", "a=b", "=2C", "=3D,", "\u2168"})
  void namesArriveAsTheyAre(String name) {
    String first = new ScramProof(Scram.SHA_1, name, new Random(1)).first();
    assertThat(ScramExchange.begin(Scram.SHA_1, first).user()).isEqualTo(name);
  }

  @ParameterizedTest
  @MethodSource("io.tapdb.testkit.ScramCases#exchanges")
  void aClientAnswersAsInTheExamples(ScramCases.Exchange example) {
    Scram scram = Scram.valueOf(example.mechanism());
    ScramProof proof = new ScramProof(scram, "user", example.nonce());
    assertThat(proof.first()).isEqualTo("n,,n=user,r=" + example.nonce());
    assertThat(proof.answer(example.challenge(), scram.secret("user", "pencil")))
        .isEqualTo(example.answer());
    assertThat(proof.isSigned(example.signature())).isTrue();
  }

  @ParameterizedTest
  @MethodSource("io.tapdb.testkit.ScramCases#equalPasswords")
  void passwordsArePrepared(List<String> pair) {
    byte[] salt = {1};
    assertThat(Scram.SHA_256.salted(pair.getFirst(), 2, salt))
        .isEqualTo(Scram.SHA_256.salted(pair.getLast(), 2, salt));
  }

  @ParameterizedTest
  @MethodSource("io.tapdb.testkit.ScramCases#forbiddenPasswords")
  void forbiddenPasswordsAreRefusedWithoutBeingShown(String password) {
    assertThatThrownBy(() -> Scram.SHA_256.salted(password, 2, new byte[] {1}))
        .isInstanceOf(TapdbException.class)
        .hasMessageContaining("SASLprep")
        .hasMessageNotContaining(password);
  }

  @ParameterizedTest
  @MethodSource("io.tapdb.testkit.ScramCases#refusedChallenges")
  void aClientRefusesAWeakOrEndlessChallenge(String challenge) {
    ScramProof proof = new ScramProof(Scram.SHA_256, "u", ScramCases.NONCE);
    assertThatThrownBy(() -> proof.answer(challenge, "pw")).isInstanceOf(TapdbException.class);
  }

  @Test
  void aClientAnswersForAsManyIterationsAsANodeMayStore() {
    ScramProof proof = new ScramProof(Scram.SHA_256, "u", new Random(1));
    String nonce = proof.first().substring(proof.first().indexOf("r="));
    assertThat(
            proof.answer(
                nonce + ",s=AQ==,i=" + ScramCases.MAX_ITERATIONS,
                (iterations, salt) -> new byte[32]))
        .contains(",p=");
  }
}
