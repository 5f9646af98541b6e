// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.watch;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapUri;
import io.tapdb.shell.cli.Connection;
import java.util.Optional;
import java.util.Set;
import org.bson.Document;

/** One member of a set, queried directly; it may be unreachable, even at the beginning. */
final class WatchedMember implements AutoCloseable {
  private static final String TIMEOUT = "&serverSelectionTimeoutMS=900&connectTimeoutMS=900";

  private static final Set<Integer> REFUSALS = Set.of(13, 18, 334);

  private final TapUri uri;
  private TapClient client;
  private Document status;

  /** Why the last command failed, or null. */
  private TapException failure;

  /**
   * A member that has not been queried yet.
   *
   * @param security has the credentials and the TLS options
   * @param tool application name for the connection
   */
  WatchedMember(String host, TapUri security, String tool) {
    this.uri =
        TapUri.parse("tapdb://" + host + "/admin?directConnection=true&appName=" + tool + TIMEOUT)
            .withSecurityOf(security);
  }

  /** Runs a command; returns an empty document if it fails or there is no reply. */
  Document run(Document command) {
    failure = null;
    try {
      if (client == null) {
        client = TapClient.connect(uri);
      }
      return client.database("admin").runCommand(command);
    } catch (TapException silent) {
      failure = silent;
      return new Document();
    }
  }

  /** Why it has refused the login or the last command, or is MongoDB. */
  Optional<String> refusal() {
    if (failure != null && failure.getMessage().contains(", not TapDB")) {
      return Optional.of(failure.getMessage());
    }
    return failure instanceof TapCommandException refused && REFUSALS.contains(refused.code())
        ? Optional.of(Connection.aboutLogin(refused, uri))
        : Optional.empty();
  }

  /** Why TLS failed for the last command, if it did. */
  Optional<String> tlsProblem() {
    int start = failure == null ? -1 : failure.getMessage().indexOf("TLS failed");
    return start < 0 ? Optional.empty() : Optional.of(failure.getMessage().substring(start));
  }

  /** Takes a sample: its activity since the one before. */
  MemberActivity sample(double seconds) {
    Document before = status == null ? new Document() : status;
    status = run(new Document("serverStatus", 1).append("mirroredReads", 1));
    return new MemberActivity(before, status, seconds);
  }

  /** Whether it did not answer the last sample; waiting for it again would take too long. */
  boolean isUnreachable() {
    return status != null && status.isEmpty();
  }

  /** Whether it is a standalone server, where replica set commands would count as errors. */
  boolean isStandalone() {
    return status != null && !status.isEmpty() && !status.containsKey("repl");
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
  }
}
