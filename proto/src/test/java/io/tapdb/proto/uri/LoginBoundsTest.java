// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.uri;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: no part of a password is ever taken for a host, a database or an option. */
class LoginBoundsTest {
  private static final String ALPHABET = "@/?:&=,w1";

  private static List<String> passwordsOf(int length) {
    List<String> all = new ArrayList<>();
    for (String shorter : length == 1 ? List.of("") : passwordsOf(length - 1)) {
      ALPHABET.chars().forEach(next -> all.add(shorter + (char) next));
    }
    return all;
  }

  @Test
  void everyShortPasswordWithAnUnescapedSeparatorIsRefusedInTheSameWords() {
    String words = LoginBounds.notEncoded().getMessage();
    for (String password : passwordsOf(4)) {
      for (String form :
          List.of("mongodb+srv://ann:%s@db", "tapdb://ann:%s@a:1,b/shop?w=1", "ann:%s@db/")) {
        String uri = form.formatted(password);
        if (password.matches(".*[@/?].*")) {
          assertThatThrownBy(() -> LoginBounds.check(uri), "%s", uri).hasMessage(words);
        } else {
          LoginBounds.check(uri);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongodb://ann:123?appName=x@db",
        "mongodb://ann:?appName=x@db/shop",
        "mongodb://ann:p@ss?appName=@db/shop",
        "mongodb://ann:word/?replicaSet=x@db",
        "tapdb://ann:123/?appName=x@db:27017",
        "tapdb://ann:p@ss/w?w=1&authSource=x@a:1,b:2/shop",
        "tapdb://ann:p@ss/?tlsCAFile=x@db/shop?w=1",
        "ann:1?tlsCertificateKeyFilePassword=@db",
      })
  void aPasswordThatLooksLikeAnOptionIsRefused(String uri) {
    assertThatThrownBy(() -> LoginBounds.check(uri))
        .hasMessage(LoginBounds.notEncoded().getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "db:27017",
        "mongodb://db?appName=me@laptop:1",
        "mongodb://a:1,[::1]:2/shop?appName=@shop/cart@1.2",
        "mongodb://db:1?appName=me%40laptop:1",
        "mongodb://db:1/?tlsCertificateKeyFilePassword=p@ss?",
        "mongodb://db/shop?replicaSet=rs0",
        "mongodb://ann%40corp:p%40s%2Fs@[::1]:1/shop",
        "mongodb://ann:secret@db/?retryWrites=true&appName=@shop@",
        "tapdb://db/?tlsCAFile=/etc/tapdb@1/ca.pem&tlscertificatekeyfilepassword=p@ss",
      })
  void aClearUriPasses(String uri) {
    assertThatCode(() -> LoginBounds.check(uri)).doesNotThrowAnyException();
  }
}
