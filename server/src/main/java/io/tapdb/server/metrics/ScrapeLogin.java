// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.auth.access.AccessControl;
import io.tapdb.replica.auth.scram.SaslConversation;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets only those scrape who may run {@code serverStatus}: users that show their certificate, or
 * their password by HTTP basic authentication. A password goes through the same login as any
 * client's, and then stands for a token, so that not every scrape derives a key and writes a line.
 */
public final class ScrapeLogin implements MetricsEndpoint.Guard {
  private static final int OK = 200;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int MAX_TOKENS = 64;
  private static final int MAX_CHARACTERS = 4096;
  private static final String BASIC = "Basic ";

  private final Dispatcher dispatcher;
  private final AccessControl access;

  /** Tokens by a keyed digest of the header that logged in. */
  private final Map<String, String> tokens = new ConcurrentHashMap<>();

  private final byte[] digestKey = new byte[32];

  public ScrapeLogin(Dispatcher dispatcher, AccessControl access) {
    this.dispatcher = dispatcher;
    this.access = access;
    access.random().nextBytes(digestKey);
  }

  @Override
  public int status(Connection connection, String header) {
    if (!access.isEnforced()) {
      return OK;
    }
    if (header == null) {
      access.identityByCertificate(connection);
    } else if (header.regionMatches(true, 0, BASIC, 0, BASIC.length())
        && header.length() <= MAX_CHARACTERS) {
      logIn(connection, header.substring(BASIC.length()).strip());
    }
    Identity identity = access.identity(connection);
    if (!identity.isLoggedIn()) {
      return UNAUTHORIZED;
    }
    return identity.allowsOnCluster(Action.SERVER_STATUS) ? OK : FORBIDDEN;
  }

  private void logIn(Connection connection, String encoded) {
    String key = HexFormat.of().formatHex(Scram.SHA_256.hmac(digestKey, encoded.getBytes(UTF_8)));
    if (byToken(connection, key)) {
      return;
    }
    try {
      String[] parts = new String(Base64.getDecoder().decode(encoded), UTF_8).split(":", 2);
      if (parts.length == 2 && byPassword(connection, parts[0], parts[1])) {
        if (tokens.size() >= MAX_TOKENS) {
          tokens.clear();
        }
        tokens.put(key, access.issueToken(connection).build().get("token").string());
      }
    } catch (IllegalArgumentException | TapdbException malformed) {
      // the connection is not logged in
    }
  }

  private boolean byToken(Connection connection, String key) {
    String token = tokens.get(key);
    try {
      return token != null && access.identityByToken(token, connection).isLoggedIn();
    } catch (TapdbException expired) {
      tokens.remove(key);
      return false;
    }
  }

  private boolean byPassword(Connection connection, String user, String password) {
    int at = user.lastIndexOf('@');
    String database = at < 0 ? "admin" : user.substring(at + 1);
    SaslConversation conversation =
        new SaslConversation(
            at < 0 ? user : user.substring(0, at),
            "password",
            (iterations, salt) -> salted(password, iterations, salt),
            access.random());
    Doc challenge = StatusSource.run(dispatcher, connection, database, conversation.start());
    return challenge.has("payload")
        && StatusSource.run(dispatcher, connection, database, conversation.next(challenge))
            .has("payload");
  }

  /** One at a time: anybody can make the node derive a key here. */
  private synchronized byte[] salted(String password, int iterations, byte[] salt) {
    return Scram.SHA_256.salted(password, iterations, salt);
  }
}
