// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.document;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.SessionOwners;
import io.tapdb.replica.command.admin.OperationRows;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.session.Sessions;
import java.util.List;
import java.util.Set;

/**
 * Runs the stages that report on the node and must be the first of their pipeline: {@code
 * $currentOp}, {@code $listLocalSessions}, {@code $listSessions}, {@code $collStats}, {@code
 * $indexStats} and {@code $planCacheStats}. Such a stage is replaced by {@code $documents} with its
 * results.
 */
public final class NodeStages {
  private static final String CURRENT_OP = "$currentOp";
  private static final String INDEX_STATS = "$indexStats";
  private static final String PLAN_CACHE_STATS = "$planCacheStats";
  private static final String SESSIONS = "$listLocalSessions";
  private static final String ALL_SESSIONS = "$listSessions";
  private static final Namespace SESSION_LIST = new Namespace("config", "system.sessions");

  /**
   * The last three have no effect: there are no routers, and long commands are always truncated.
   */
  private static final Set<String> CURRENT_OP_FIELDS =
      Set.of(
          "allUsers",
          "idleConnections",
          "idleCursors",
          "idleSessions",
          "localOps",
          "truncateOps",
          "targetAllNodes");

  private final NodeData data;
  private final Sessions sessions;
  private final ProcessFacts process;
  private final OperationRows operations;
  private final CollStatsStage collStats;

  public NodeStages(
      NodeData data,
      Sessions sessions,
      ProcessFacts process,
      OperationRows operations,
      CollStatsStage collStats) {
    this.data = data;
    this.sessions = sessions;
    this.process = process;
    this.operations = operations;
    this.collStats = collStats;
  }

  /** Replaces such a stage with {@code $documents}; returns other requests unchanged. */
  AggregateRequest replace(AggregateRequest request, Invocation invocation) {
    Value stage = request.pipeline().doc().get("0");
    if (!stage.isDocument()) {
      return request;
    }
    Doc first = stage.doc();
    String name = first.firstName();
    if (name == null || first.size() != 1) {
      return request;
    }
    return switch (name) {
      case CURRENT_OP ->
          over(currentOp(request.namespace(), first.get(name), invocation), request, 1);
      case SESSIONS, ALL_SESSIONS ->
          over(sessions(name, request.namespace(), first.get(name), invocation), request, 1);
      case CollStatsStage.NAME ->
          over(collStats.rows(request.namespace(), first.get(name)), request, 1);
      case INDEX_STATS -> over(indexStats(request.namespace(), first.get(name)), request, 1);
      case PLAN_CACHE_STATS -> over(planStats(request.namespace(), first.get(name)), request, 1);
      default -> request;
    };
  }

  /** The request with these rows as input, instead of its first {@code without} stages. */
  private static AggregateRequest over(List<Doc> rows, AggregateRequest request, int without) {
    DocWriter pipeline = DocWriter.array();
    pipeline.addOpen().open("$documents").putDocs("$literal", rows).close().close();
    FieldCursor stage = request.pipeline().doc().fields();
    for (int i = 0; stage.next(); i++) {
      if (i >= without) {
        pipeline.add(stage.value());
      }
    }
    return new AggregateRequest(
        new Namespace(request.namespace().database(), AggregateRequest.NO_COLLECTION),
        pipeline.buildArray(),
        request.hint(),
        request.let(),
        request.options());
  }

  private List<Doc> currentOp(Namespace namespace, Value options, Invocation invocation) {
    Arguments given = options(CURRENT_OP, options, CURRENT_OP_FIELDS);
    CURRENT_OP_FIELDS.forEach(each -> given.flag(each, false));
    if (!namespace.database().equals("admin") || !isNowhere(namespace)) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          CURRENT_OP + " must be run against the 'admin' database with {aggregate: 1}");
    }
    return operations.all(
        new OperationRows.Wanted(
            given.flag("idleConnections", false),
            given.flag("idleCursors", false),
            given.flag("idleSessions", true),
            given.flag("allUsers", false) || !invocation.isRestricted()
                ? null
                : invocation.identity()));
  }

  /** Sessions are not stored in a collection, so both stages list those that this node knows. */
  private List<Doc> sessions(
      String stage, Namespace namespace, Value options, Invocation invocation) {
    Doc given = options(stage, options, Set.of("allUsers", "users")).document();
    SessionOwners owners = SessionOwners.asked(stage, given, invocation.identity());
    if (stage.equals(ALL_SESSIONS) && !namespace.equals(SESSION_LIST)) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE, stage + " may only be run against " + SESSION_LIST);
    }
    if (stage.equals(SESSIONS) && !isNowhere(namespace)) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE, SESSIONS + " must be run against {aggregate: 1}");
    }
    return sessions.rows(owners);
  }

  private List<Doc> indexStats(Namespace namespace, Value options) {
    options(INDEX_STATS, options, Set.of());
    requireCollection(INDEX_STATS, namespace);
    return data.engine().reads().indexUses(namespace, process.hostAndPort());
  }

  private List<Doc> planStats(Namespace namespace, Value options) {
    if (options(PLAN_CACHE_STATS, options, Set.of("allHosts")).flag("allHosts", false)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, PLAN_CACHE_STATS + ".allHosts is for sharded clusters only");
    }
    requireCollection(PLAN_CACHE_STATS, namespace);
    return data.engine().reads().planCacheStats(namespace, process.hostAndPort());
  }

  static void requireCollection(String stage, Namespace namespace) {
    if (isNowhere(namespace)) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE, stage + " has to be run on a collection");
    }
  }

  static Arguments options(String stage, Value options, Set<String> allowed) {
    if (!options.isDocument()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE, stage + " takes a document, not " + options);
    }
    return Arguments.part(stage, options.doc(), allowed);
  }

  private static boolean isNowhere(Namespace namespace) {
    return namespace.collection().equals(AggregateRequest.NO_COLLECTION);
  }
}
