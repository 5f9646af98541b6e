// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.topology.Dispatcher;
import io.tapdb.driver.internal.wire.Request;
import io.tapdb.driver.internal.wire.Request.RetryPolicy;
import java.util.List;
import java.util.function.Consumer;
import org.bson.Document;
import org.bson.conversions.Bson;

/**
 * A client of a TapDB server or replica set. It is thread-safe; a program needs only one.
 *
 * <p><b>Connections.</b> There is no connection pool: all commands share a few long-lived streams
 * to each server, which carry any number of concurrent commands. If a stream breaks, the commands
 * running on it fail with {@link TapNetworkException}, commands not sent yet wait, and the next use
 * reopens it.
 *
 * <p><b>Logins.</b> With credentials in the {@link TapUri}, each stream logs in before its first
 * command, also after a reconnect or a failover. If the server refuses, the waiting commands fail
 * with a {@link TapCommandException} of code 18.
 *
 * <p><b>Replica sets.</b> The client discovers and monitors all members, also those that the URI
 * does not name, and learns of state changes at once. Writes go to the primary, reads to the
 * members that the {@link TapReadPreference} allows. If no server is suitable, a command waits for
 * up to {@code serverSelectionTimeoutMS}. Running commands also fail with {@link
 * TapNetworkException} when their server stops answering. After an election this includes an old
 * primary that does not report within 200 ms that it has stepped down.
 *
 * <p><b>Retries.</b> Reads are retried once after a transient failure. Retryable writes, whose
 * statements each affect a single document, are retried on replica sets after connection failures
 * and after errors that the server marks as transient, for up to {@code serverSelectionTimeoutMS};
 * they still take effect only once. Writes that may affect several documents, and writes to a
 * standalone server, are not retried. Any command that an overloaded server refuses to start is
 * sent again up to five times.
 *
 * <p><b>Back-pressure.</b> {@code maxInFlight} and {@code maxQueued} of the {@link TapUri} limit
 * the running and the waiting commands of each stream. Beyond both limits, asynchronous methods
 * return a failed future, while blocking methods wait.
 */
public final class TapClient implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(TapClient.class.getName());

  private final TapUri uri;
  private final Dispatcher dispatcher;
  private final Concerns concerns;

  private TapClient(TapUri uri, Dispatcher dispatcher, Concerns concerns) {
    this.uri = uri;
    this.dispatcher = dispatcher;
    this.concerns = concerns;
  }

  /**
   * Connects to the servers of a URI such as {@code tapdb://127.0.0.1:27017/test}; see {@link
   * TapUri} for the options.
   *
   * @throws TapTimeoutException if no server is usable within {@code serverSelectionTimeoutMS}
   */
  public static TapClient connect(String uri) {
    return connect(TapUri.parse(uri));
  }

  /**
   * Connects to the servers of a URI. Its {@link TapUri#warnings warnings} are logged through
   * {@link System#getLogger}.
   *
   * @throws TapTimeoutException if no server is usable within {@code serverSelectionTimeoutMS}
   * @throws TapCommandException if the login is refused
   * @throws IllegalArgumentException if a password is missing or a certificate file cannot be used
   * @throws TapException if the servers are incompatible with this driver or do not belong to the
   *     replica set
   */
  public static TapClient connect(TapUri uri) {
    uri.warnings().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
    Dispatcher dispatcher = Dispatcher.open(uri.topologySettings());
    try {
      Concerns concerns = Concerns.of(uri);
      dispatcher.call(
          Request.of(
              "admin",
              CommandWriter.of("ping").fields(concerns.ofPreference(false)).finish(),
              concerns.preference(),
              RetryPolicy.ONCE));
      return new TapClient(uri, dispatcher, concerns);
    } catch (RuntimeException e) {
      dispatcher.close();
      throw e;
    }
  }

  /** Returns the URI that this client was created with. */
  public TapUri uri() {
    return uri;
  }

  /** Returns this client with another default write concern. It shares the connections. */
  public TapClient withWriteConcern(TapWriteConcern concern) {
    return new TapClient(uri, dispatcher, concerns.with(concern));
  }

  /** Returns this client with another default read concern; null uses the server's default. */
  public TapClient withReadConcern(TapReadConcern concern) {
    return new TapClient(uri, dispatcher, concerns.with(concern));
  }

  /** Returns this client with another default read preference. */
  public TapClient withReadPreference(TapReadPreference preference) {
    return new TapClient(uri, dispatcher, concerns.with(preference));
  }

  /** Returns the database that the URI names. */
  public TapDatabase database() {
    return database(uri.database());
  }

  /** Returns a database, which need not exist. */
  public TapDatabase database(String name) {
    Scope.checkName("database", name);
    return new TapDatabase(new DatabaseCommands(new Scope(dispatcher, name, concerns)));
  }

  /** Starts a session, which the caller has to close. */
  public TapSession startSession(TapSession.Kind kind) {
    return startSession(kind, TapTransactionOptions.NONE);
  }

  /** Starts a session with default options for its transactions. */
  public TapSession startSession(TapSession.Kind kind, TapTransactionOptions defaults) {
    TapTransactionOptions ofClient = new TapTransactionOptions().writeConcern(concerns.write());
    if (concerns.read() != null) {
      ofClient = ofClient.readConcern(concerns.read());
    }
    return new TapSession(dispatcher, kind, defaults.orElse(ofClient));
  }

  /** Returns the names of all databases. */
  public List<String> listDatabaseNames() {
    Document reply =
        database("admin").runCommand(new Document("listDatabases", 1).append("nameOnly", true));
    return DatabaseCommands.names(reply.getList("databases", Document.class));
  }

  /** Creates a request for the changes of all databases. */
  public TapWatch<Document> watch() {
    return watch(List.of());
  }

  /** Creates a request for the changes of all databases, with stages for the events. */
  public TapWatch<Document> watch(List<? extends Bson> pipeline) {
    return TapWatch.all(new Scope(dispatcher, "admin", concerns), pipeline);
  }

  /**
   * Describes the servers as last seen: {@code {type, setName, servers: [{host, type, ...}],
   * removed}}, with the type names of MongoDB's drivers.
   */
  public Document topology() {
    return dispatcher.describe();
  }

  /**
   * Registers a listener that gets {@link #topology} whenever it changes, except if only times or
   * counters have changed. It runs on a thread of the driver and must not block.
   */
  public void onTopologyChange(Consumer<Document> listener) {
    dispatcher.listen(listener);
  }

  /**
   * Fails running commands and closes all connections, also for the databases and collections
   * obtained from this client. Open sessions are ended on a server, which may take up to half a
   * second.
   */
  @Override
  public void close() {
    dispatcher.close();
  }
}
