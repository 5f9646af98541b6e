// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** An identity provider on loopback that publishes one key and signs tokens with it. */
final class TokenIssuer implements AutoCloseable {
  private final RSAKey key;
  private final HttpServer server;
  private final String url;

  TokenIssuer() throws IOException, JOSEException {
    key = new RSAKeyGenerator(2048).keyID("only").generate();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    url = "http://127.0.0.1:" + server.getAddress().getPort();
    serve(
        "/.well-known/openid-configuration",
        "{\"issuer\": \"" + url + "\", \"jwks_uri\": \"" + url + "/keys\"}");
    serve("/keys", new JWKSet(key.toPublicJWK()).toString());
    server.start();
  }

  private void serve(String path, String json) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
          }
        });
  }

  /** The part of a node's configuration that trusts it, and gives a group the role idp/GROUP. */
  String configuration() {
    return """
    setParameter:
      oidcIdentityProviders:
        - issuer: %s
          audience: tapdb
          authNamePrefix: idp
          supportsHumanFlows: false
          authorizationClaim: groups
    """
        .formatted(url);
  }

  /** A token that is valid for an hour. */
  String token(String subject, String group) throws JOSEException {
    long end = Instant.now().getEpochSecond() + 3600;
    Map<String, Object> claims =
        Map.of("iss", url, "aud", "tapdb", "sub", subject, "groups", List.of(group), "exp", end);
    JWSObject token =
        new JWSObject(
            new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
            new Payload(claims));
    token.sign(new RSASSASigner(key));
    return token.serialize();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
