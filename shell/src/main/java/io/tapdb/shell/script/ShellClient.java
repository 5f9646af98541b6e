// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.driver.TapSession;
import io.tapdb.driver.TapTransactionOptions;
import io.tapdb.driver.TapUri;
import io.tapdb.driver.TapWatch;
import io.tapdb.driver.TapWriteConcern;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * A connection of the shell, with a read preference that scripts can change, and perhaps in a
 * session.
 */
public final class ShellClient implements AutoCloseable {
  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();

  private final TapSession session;
  private TapClient client;
  private TapReadPreference preference;

  /** Wraps an open connection. */
  public ShellClient(TapClient client) {
    this(client, client.uri().readPreference(), null);
  }

  private ShellClient(TapClient client, TapReadPreference preference, TapSession session) {
    this.client = client;
    this.preference = preference;
    this.session = session;
  }

  /** The same connection with another read concern. */
  ShellClient with(TapReadConcern concern) {
    return new ShellClient(client.withReadConcern(concern), preference, session);
  }

  /** The same connection with another write concern. */
  ShellClient with(TapWriteConcern concern) {
    return new ShellClient(client.withWriteConcern(concern), preference, session);
  }

  /** The same connection with another read preference. */
  ShellClient with(TapReadPreference other) {
    return new ShellClient(client, other, session);
  }

  /** The same connection, whose commands run in a new session. */
  ShellClient startSession(TapSession.Kind kind, TapTransactionOptions defaults) {
    return new ShellClient(client, preference, client.startSession(kind, defaults));
  }

  /** The session of its commands, or null. */
  TapSession session() {
    return session;
  }

  /** The driver's client, which is replaced by each login. */
  public TapClient driver() {
    return client;
  }

  /**
   * Connects again as another user; if that fails, the old connection stays.
   *
   * @param source the user's database, or null to log out
   */
  void logIn(String source, String user, String password, String mechanism) {
    TapUri uri =
        uri()
            .withOption("authMechanism", null)
            .withOption("authSource", source)
            .withCredentials(user, password)
            .withOption("authMechanism", mechanism);
    TapClient old = client;
    client = TapClient.connect(uri);
    old.close();
  }

  TapUri uri() {
    return client.uri();
  }

  String readPreference() {
    return preference.mode();
  }

  void readPreference(String mode) {
    preference = preferenceOf(mode);
  }

  static TapReadPreference preferenceOf(String mode) {
    return TapReadPreference.of(mode);
  }

  /** A database with the current read preference. */
  public TapDatabase database(String name) {
    return client.database(name).withReadPreference(preference).withSession(session);
  }

  TapCollection<BsonDocument> collection(String database, String name) {
    return database(database).collection(name, CODEC);
  }

  /** The changes of all databases. */
  TapWatch<?> watch(List<BsonDocument> pipeline) {
    return client.withReadPreference(preference).watch(pipeline);
  }

  /** Runs a command and returns the reply. */
  public BsonDocument run(String database, BsonDocument command) {
    return client.database(database).withSession(session).runCommand(command, CODEC);
  }

  @Override
  public void close() {
    client.close();
  }
}
