// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import java.security.cert.X509Certificate;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/**
 * TLS for a port of HTTP.
 *
 * @param engines gives an engine for each connection, with the certificates of that moment
 * @param validPeer the valid certificate that the client of a session has shown, or null
 */
public record HttpTls(
    Supplier<SSLEngine> engines, Function<SSLSession, X509Certificate> validPeer) {}
