// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.KnownLength;
import io.grpc.StatusRuntimeException;
import io.tapdb.proto.v1.PeerReply;
import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BytesMarshallerTest {
  private static final class Received extends ByteArrayInputStream implements KnownLength {
    Received(byte[] bytes) {
      super(bytes);
    }
  }

  private static PeerReply reply(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return PeerReply.newBuilder().setReply(ByteString.copyFrom(bytes)).build();
  }

  private static PeerReply parse(byte[] message) {
    return BytesMarshaller.call(bytes -> {}).parseResponse(new Received(message));
  }

  @Test
  void repliesOfAnySizeArriveAsTheyWereSent() {
    for (int length : new int[] {0, 5, 65_531, 65_532, 3 << 20}) {
      assertThat(parse(reply(length).toByteArray())).isEqualTo(reply(length));
    }
  }

  @Test
  void anUnknownFieldIsNotPartOfTheReply() {
    ByteString secondField = ByteString.copyFrom(new byte[] {2 << 3, 7});
    PeerReply sent = reply(100_000);

    assertThat(parse(sent.toByteString().concat(secondField).toByteArray()).getReply())
        .isEqualTo(sent.getReply());
  }

  @Test
  void aReplyThatIsCutShortIsRefused() {
    byte[] cut = Arrays.copyOf(reply(100_000).toByteArray(), 90_000);

    assertThatThrownBy(() -> parse(cut)).isInstanceOf(StatusRuntimeException.class);
  }
}
