// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.report;

import io.tapdb.commands.admin.OperationRows;
import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.SessionOwners;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.Listings;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.parameter.QueryShape;
import io.tapdb.replica.parameter.StoredQuerySettings;
import io.tapdb.replica.session.Sessions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The results of the stages that report on the node as a whole. */
public record NodeReports(
    NodeData data, Sessions sessions, OperationRows operations, StoredQuerySettings settings) {
  private static final int WRONG_TYPE = ErrorCode.TYPE_MISMATCH.code();
  private static final int WRONG_PLACE = ErrorCode.INVALID_NAMESPACE.code();
  private static final Namespace SESSION_LIST = new Namespace("config", "system.sessions");

  /** The last two have no effect, because there are no routers. */
  private static final Set<String> CURRENT_OP_FIELDS =
      Set.of(
          "allUsers",
          "idleConnections",
          "idleCursors",
          "idleSessions",
          "truncateOps",
          "localOps",
          "targetAllNodes");

  private static final Set<String> CATALOG_FIELDS =
      Set.of("shards", "tracked", "balancingConfiguration");

  List<Doc> currentOp(ReportRequest request) {
    Arguments given = request.options(WRONG_TYPE, CURRENT_OP_FIELDS);
    CURRENT_OP_FIELDS.forEach(each -> given.flag(each, false));
    if (!request.namespace().database().equals("admin") || request.hasCollection()) {
      throw request.error(
          WRONG_PLACE, "must be run against the 'admin' database with {aggregate: 1}");
    }
    Invocation invocation = request.invocation();
    return operations.all(
        new OperationRows.Wanted(
            given.flag("idleConnections", false),
            given.flag("idleCursors", false),
            given.flag("idleSessions", true),
            given.flag("truncateOps", false),
            given.flag("allUsers", false) || !invocation.isRestricted()
                ? null
                : invocation.identity()));
  }

  List<Doc> localSessions(ReportRequest request) {
    request.requireNoCollection(WRONG_PLACE);
    return knownSessions(request);
  }

  /** Sessions are not stored in a collection, so these too are the ones that this node knows. */
  List<Doc> allSessions(ReportRequest request) {
    if (!request.namespace().equals(SESSION_LIST)) {
      throw request.error(WRONG_PLACE, "may only be run against " + SESSION_LIST);
    }
    return knownSessions(request);
  }

  private List<Doc> knownSessions(ReportRequest request) {
    return sessions.rows(
        SessionOwners.asked(
            request.stage(), request.document(WRONG_TYPE), request.invocation().identity()));
  }

  List<Doc> querySettings(ReportRequest request) {
    boolean shapes =
        request.options(7746800, Set.of("showDebugQueryShape")).bool("showDebugQueryShape", false);
    request.requireNoCollection(WRONG_PLACE);
    List<Doc> rows = new ArrayList<>();
    for (StoredQuerySettings.Entry entry : settings.entries().values()) {
      DocWriter row = entry.write(new DocWriter());
      if (shapes && entry.query().isDocument()) {
        Doc query = entry.query().doc();
        row.put(
            "debugQueryShape",
            QueryShape.of(query.get("$db").string(), query, request.invocation().operation()));
      }
      rows.add(row.build());
    }
    return rows;
  }

  /** The collections of a database; on {@code admin} of all in which the sender may list them. */
  List<Doc> catalog(ReportRequest request) {
    Doc sharding = notSharded(request.options(9621302, CATALOG_FIELDS));
    request.requireNoCollection(9621301);
    Operation operation = request.invocation().operation();
    Listings listings = data.engine().listings();
    String asked = request.namespace().database();
    List<Doc> rows = new ArrayList<>();
    for (String database : asked.equals("admin") ? listings.databases() : Set.of(asked)) {
      if (request.invocation().may(Action.LIST_COLLECTIONS, Resource.database(database))) {
        listings.list(
            database,
            listed -> {
              operation.checkForInterrupt();
              operation.memory().grow(2L * listed.length(), "the list of collections");
              rows.add(
                  new DocWriter()
                      .put("ns", database + "." + listed.get("name").string())
                      .put("db", database)
                      .copyAllBut(listed, "name")
                      .copyAll(sharding)
                      .build());
            });
      }
    }
    return rows;
  }

  private static Doc notSharded(Arguments asked) {
    CATALOG_FIELDS.forEach(each -> asked.bool(each, false));
    return new DocWriter()
        .put("sharded", false)
        .put("tracked", asked.bool("tracked", false) ? Value.FALSE : Value.MISSING)
        .put("shards", asked.bool("shards", false) ? Value.array(Doc.EMPTY) : Value.MISSING)
        .build();
  }
}
