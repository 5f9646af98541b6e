// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

/** Goal: the text of a broken connection names its cause, and none of Netty's handlers. */
class BreakTextTest {
  private static final String HANDLERS =
      "[SslHandler#0, WriteBufferingAndExceptionHandler#0, DefaultChannelPipeline$TailContext#0]";

  @Test
  void thePipelineIsLeftOut() {
    Status reset =
        Status.UNAVAILABLE
            .withDescription("io exception")
            .augmentDescription("Channel Pipeline: " + HANDLERS)
            .withCause(new IOException("Connection reset", new ClosedChannelException()));
    Status closed =
        Status.UNAVAILABLE.withDescription(
            "Connection closed while performing protocol negotiation for " + HANDLERS);

    assertThat(BreakText.of(reset)).isEqualTo("UNAVAILABLE, io exception (Connection reset)");
    assertThat(BreakText.of(closed))
        .isEqualTo("UNAVAILABLE, Connection closed while performing protocol negotiation");
    assertThat(BreakText.of(Status.UNKNOWN.withCause(reset.asException())))
        .doesNotContain("Handler", "\n");
  }
}
