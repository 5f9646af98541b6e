// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Credentials and TLS in a URI. */
class SecurityOptionsTest {
  @Test
  void credentialsAreDecodedAndNeverShown() {
    TapUri uri = TapUri.parse("mongodb://e%40ve+:s%3Acret@a,b/shop?appName=x@y");
    assertThat(uri.user()).isEqualTo("e@ve+");
    assertThat(uri.lacksPassword()).isFalse();
    assertThat(uri).hasToString("tapdb://a:27017,b:27017/shop");
    assertThat(UserInfo.parse("eve:s%3Acret").password()).isEqualTo("s:cret");
    assertThat(UserInfo.parse("eve:secret")).hasToString("eve");
  }

  @ParameterizedTest
  @CsvSource({
    "u:p@a, admin",
    "u:p@a/shop, shop",
    "u:p@a/shop?authSource=other, other",
    "a/shop?authMechanism=MONGODB-X509, $external"
  })
  void theUsersDatabaseIsChosenAsInOtherDrivers(String rest, String source) {
    assertThat(TapUri.parse("tapdb://" + rest).authSource()).isEqualTo(source);
  }

  @ParameterizedTest
  @ValueSource(strings = {"@", ":", "/", "?", "%", "%z", "/?", "?a=b&", "@h/?", "@h?"})
  void aPasswordThatIsNotEncodedGetsAHintAndIsNotRepeated(String character) {
    Throwable refused = catchThrowable(() -> TapUri.parse("tapdb://eve:xq" + character + "zq@a/"));
    assertThat(refused).hasMessageContaining("percent-encode the password").hasNoCause();
    assertThat(refused.getMessage()).doesNotContain("xq", "zq");
  }

  @Test
  void thePasswordOfAKeyIsNotRepeated() {
    for (String password : new String[] {"xq&zq", "xq&zq=1", "xq%zq"}) {
      assertThatThrownBy(() -> TapUri.parse("tapdb://a/?tlsCertificateKeyFilePassword=" + password))
          .hasMessageNotContainingAny("xq", "zq")
          .hasNoCause();
    }
  }

  @ParameterizedTest
  @CsvSource({
    ":p@a, name is empty",
    "u@a, without a password",
    "u:p@a/?authMechanism=PLAIN, SCRAM-SHA-256",
    "u:p@a/?authMechanism=MONGODB-X509, has no password",
    "a/?authMechanism=MONGODB-X509&authSource=admin, $external",
    "a/?authMechanism=MONGODB-X509&tls=true, tlsCertificateKeyFile",
    "a/?tls=true&ssl=false, different values",
    "a/?tlsInsecure=true&tlsAllowInvalidHostnames=true, cannot be used with",
    "a/?tlsCAFil=ca.pem, did you mean 'tlsCAFile'",
    "a/?tlsCAFile=no-such.pem, no-such.pem"
  })
  void whatCannotWorkIsRefusedBeforeConnecting(String rest, String reason) {
    assertThatThrownBy(() -> TapUri.parse("tapdb://" + rest).topologySettings())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void anOptionOfTlsTurnsItOnUnlessItIsTurnedOff() {
    assertThat(TapUri.parse("tapdb://a/?ssl=true").usesTls()).isTrue();
    assertThat(TapUri.parse("tapdb://a/?tlsCAFile=ca.pem").usesTls()).isTrue();
    assertThat(TapUri.parse("tapdb://a").usesTls()).isFalse();
    TapUri off = TapUri.parse("tapdb://a/?tlsInsecure=true&sslOther=1&tls=false");
    assertThat(off.usesTls()).isFalse();
    assertThat(off.warnings()).isEmpty();
  }

  @Test
  void optionsAndCredentialsCanBeSetWithoutEncoding() {
    TapUri uri = TapUri.parse("tapdb://a/shop?APPNAME=old&authSource=admin&j=true");
    assertThat(uri.warnings()).singleElement().asString().contains("names no user");
    TapUri changed =
        uri.withOption("appName", "a&b=%+").withOption("journal", null).withCredentials("@", "/");
    assertThat(changed.appName()).isEqualTo("a&b=%+");
    assertThat(changed.writeConcern()).isEqualTo(TapWriteConcern.SERVER_DEFAULT);
    assertThat(changed.user()).isEqualTo("@");
    assertThat(changed.warnings()).isEmpty();
  }

  @Test
  void securityIsTakenOverWithTheUsersDatabase() {
    TapUri other = TapUri.parse("tapdb://u:p@a/shop?tls=true&appName=other");
    TapUri uri = TapUri.parse("tapdb://b/admin").withSecurityOf(other);
    assertThat(uri.user()).isEqualTo("u");
    assertThat(uri.authSource()).isEqualTo("shop");
    assertThat(uri.usesTls()).isTrue();
    assertThat(uri.appName()).isNull();
  }
}
