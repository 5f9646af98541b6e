// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import io.netty.handler.ssl.SslContext;
import io.tapdb.driver.internal.security.Credential;

/**
 * The limits for the streams to one server, and their security.
 *
 * @param sessions number of streams
 * @param maxInFlight concurrent commands per stream
 * @param maxQueued number of waiting commands per stream at which new ones of asynchronous callers
 *     fail
 * @param connectTimeoutMillis time limit for connecting
 * @param tls how connections are encrypted, or null
 * @param credential how streams log in, or null
 */
public record LinkSettings(
    int sessions,
    int maxInFlight,
    int maxQueued,
    int connectTimeoutMillis,
    SslContext tls,
    Credential credential) {

  /** Settings without encryption and login. */
  public LinkSettings(int sessions, int maxInFlight, int maxQueued, int connectTimeoutMillis) {
    this(sessions, maxInFlight, maxQueued, connectTimeoutMillis, null, null);
  }
}
