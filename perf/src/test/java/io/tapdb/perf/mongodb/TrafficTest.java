// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TrafficTest {
  @Test
  void aRefusedRequestIsSentAgain() {
    AtomicInteger attempts = new AtomicInteger();
    Traffic.insist(
        () -> {
          if (attempts.incrementAndGet() < 3) {
            throw new MongoException("not primary");
          }
        });
    assertThat(attempts).hasValue(3);
  }

  @Test
  void anyOtherFailureFailsTheRun() {
    CompletableFuture<Void> sent = new CompletableFuture<>();
    Traffic traffic =
        Traffic.paced(
            100,
            () -> {
              sent.complete(null);
              throw new IllegalArgumentException("no such document");
            });
    sent.join();
    assertThatThrownBy(traffic::close).hasRootCauseMessage("no such document");
  }
}
