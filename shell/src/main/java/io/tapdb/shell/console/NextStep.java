// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import io.tapdb.driver.TapException;
import io.tapdb.shell.script.ScriptFailure;

/** What people can do about an error whose text, which programs match, does not say it. */
final class NextStep {
  private static final int UNAUTHORIZED = 13;
  private static final int NOT_YET_INITIALIZED = 94;
  private static final int NOT_WRITABLE_PRIMARY = 10107;
  private static final int NOT_PRIMARY_NO_SECONDARY_OK = 13435;
  private static final String DEFAULT_CONCERN = "would change the default write concern";

  private NextStep() {}

  /** A sentence, or null if there is nothing to add. */
  static String after(ScriptFailure failure) {
    if (failure.labels().contains(TapException.TRANSIENT_TRANSACTION_ERROR)) {
      return "The transaction had no effect: start it again. session.withTransaction(FUNCTION) does"
          + " that by itself.";
    }
    if (failure.labels().contains(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT)) {
      return "The transaction may be committed or not: call session.commitTransaction() again.";
    }
    return switch (failure.code()) {
      case UNAUTHORIZED ->
          "db.auth(USER) logs in; db.runCommand({connectionStatus: 1}) shows the current user and its roles.";
      case NOT_YET_INITIALIZED -> "This node has no replica set yet: rs.initiate() creates one.";
      case NOT_WRITABLE_PRIMARY ->
          "Connect to the primary, which rs.status() shows. If there is none,"
              + " db.adminCommand({replSetHealth: 1}) says why; a new set needs rs.initiate().";
      case NOT_PRIMARY_NO_SECONDARY_OK ->
          "rs.secondaryOk() allows reads here; on a new set, run rs.initiate() first.";
      default ->
          failure.message().contains(DEFAULT_CONCERN)
              ? "To set one: db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {w:"
                  + " \"majority\"}})"
              : null;
    };
  }
}
