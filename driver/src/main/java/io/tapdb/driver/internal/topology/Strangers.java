// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.internal.wire.HostAddress;
import io.tapdb.proto.probe.MongoProbe;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Finds out whether a new client was given the address of MongoDB, so that it need not wait for its
 * timeout. Each host that hangs up is probed once, and none after any server has answered.
 *
 * <p>Confined to the timer's thread.
 */
final class Strangers {
  private final Set<HostAddress> untried;
  private final Set<HostAddress> probed = new HashSet<>();
  private final SslContext tls;
  private volatile HostAddress mongoDb;
  private boolean hasAnswer;

  Strangers(Set<HostAddress> seeds, SslContext tls) {
    this.untried = new HashSet<>(seeds);
    this.tls = tls;
  }

  void answered() {
    hasAnswer = true;
  }

  /**
   * Notes that a check has failed.
   *
   * @param cause null if it ran out of time
   * @return why waiting is of no use, once all seeds have failed and one is known to be MongoDB
   */
  Optional<TapNetworkException> failed(HostAddress host, Throwable cause) {
    if (hasAnswer) {
      return Optional.empty();
    }
    untried.remove(host);
    if (cause != null && !isExplained(cause) && probed.add(host)) {
      Thread.ofPlatform().daemon().name("tapdb-probe").start(() -> probe(host));
    }
    return Optional.ofNullable(untried.isEmpty() ? mongoDb : null)
        .map(found -> new TapNetworkException(found + ": " + MongoProbe.FINDING));
  }

  private static boolean isExplained(Throwable cause) {
    return cause instanceof ConnectException
        || cause instanceof UnknownHostException
        || cause instanceof SSLException
        || (cause.getCause() != null && isExplained(cause.getCause()));
  }

  private void probe(HostAddress host) {
    SSLEngine engine =
        tls == null
            ? null
            : tls.newEngine(UnpooledByteBufAllocator.DEFAULT, host.name(), host.port());
    if (MongoProbe.isMongoDb(host.name(), host.port(), engine)) {
      mongoDb = host;
    }
  }
}
