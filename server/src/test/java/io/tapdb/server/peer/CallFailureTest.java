// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import io.tapdb.server.peer.CallFailure.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

final class CallFailureTest {
  private static CallFailure of(Status status, String description, Throwable cause) {
    return CallFailure.of(status.withDescription(description).withCause(cause).asException());
  }

  private static String reason(Status status, String description, Throwable cause) {
    return of(status, description, cause).reason();
  }

  private static String ofSocket(IOException cause) {
    return reason(Status.UNAVAILABLE, "io exception", cause);
  }

  @Test
  void theWordsOfLibrariesDoNotShow() {
    assertThat(ofSocket(new ConnectException("Connection refused: /127.0.0.1:1")))
        .isEqualTo("Connection refused: nothing listens at its address");
    assertThat(ofSocket(new ConnectTimeoutException("connection timed out after 2000 ms")))
        .isEqualTo("no answer to an attempt to connect");
    assertThat(ofSocket(new SocketException("Network is unreachable"))).contains("no route");
    assertThat(ofSocket(new SocketException("Too many open files: /127.0.0.1:1")))
        .isEqualTo("the connection has failed: Too many open files");
    assertThat(reason(Status.UNAVAILABLE, "Network closed for unknown reason", null))
        .isEqualTo(reason(Status.UNAVAILABLE, "Abrupt GOAWAY closed sent stream.", null))
        .isEqualTo("the connection has ended");
    assertThat(reason(Status.DEADLINE_EXCEEDED, "CallOptions deadline exceeded [closed=[]]", null))
        .isEqualTo("no answer in time");
  }

  @Test
  void aHangUpIsKnownInEachOfItsFormsAndInAnyLanguage() {
    assertThat(of(Status.UNAVAILABLE, "Network closed for unknown reason", null).kind())
        .isEqualTo(Kind.BROKEN);
    assertThat(of(Status.UNAVAILABLE, "io exception", new SocketException("Relais brisé")).kind())
        .isEqualTo(Kind.BROKEN);
    assertThat(
            of(Status.UNAVAILABLE, "io exception", new ConnectException("Connexion refusée"))
                .kind())
        .isEqualTo(Kind.OTHER);
  }

  @Test
  void wordsInADescriptionDecideNothing() {
    assertThat(of(Status.UNAVAILABLE, "Unable to resolve host reset.example", null).kind())
        .isEqualTo(Kind.OTHER);
    assertThat(of(Status.UNAVAILABLE, "the login failed: at a proxy", null).kind())
        .isEqualTo(Kind.OTHER);
    assertThat(of(Status.UNAUTHENTICATED, "in other words", null).kind())
        .isEqualTo(Kind.LOGIN_REQUIRED);
  }

  @Test
  void ourOwnFailurePassesThroughGrpcUnchanged() {
    CallFailure refused = new CallFailure(Kind.LOGIN_REFUSED, "another key");
    Status passed =
        Status.fromThrowable(refused.toException()).augmentDescription("Channel Pipeline: []");

    assertThat(CallFailure.of(passed.asException())).isEqualTo(refused);
    assertThat(refused.reason()).isEqualTo("the login failed: another key");
  }
}
