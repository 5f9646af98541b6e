// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.VirtualCollections;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.replica.changestream.CursorSignals;
import io.tapdb.replica.changestream.Signal;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.parameter.DefaultMaxTime;
import io.tapdb.replica.parameter.StoredQuerySettings;
import io.tapdb.replica.port.RunningOperation;

/** Runs queries over collections, and over the oplog and the like, which are stored elsewhere. */
public record DocumentReads(
    NodeData data,
    VirtualCollections virtual,
    CursorSignals signals,
    StoredQuerySettings settings,
    DefaultMaxTime maxTime) {
  QueryCursor find(FindRequest request, Invocation invocation) {
    limitTime(invocation);
    if (!VirtualCollections.has(request.namespace())) {
      return data.engine()
          .reads()
          .find(
              steered(request, invocation),
              invocation.isMemoryOnly(),
              workOn(request.namespace(), invocation));
    }
    // there is no index, so it scans files
    ShortOperation.requireTime(invocation.work());
    return virtual.seenBy(invocation).find(request, invocation.operation());
  }

  /** A point read on an event loop is short anyway; the cursor of a scan goes on elsewhere. */
  private void limitTime(Invocation invocation) {
    boolean scans = ShortOperation.scans(invocation.work());
    if ((invocation.isMemoryOnly() && !scans)
        || invocation.may(Action.BYPASS_DEFAULT_MAX_TIME_MS, Resource.CLUSTER)) {
      return;
    }
    if (scans && maxTime.isStale()) {
      throw WouldBlock.INSTANCE;
    }
    maxTime.limit(invocation.operation());
  }

  /** The query with the settings for its shape. A point read has none, and stays on its thread. */
  private FindRequest steered(FindRequest request, Invocation invocation) {
    if (settings.areNone() || request.isById()) {
      return request;
    }
    if (invocation.isMemoryOnly() && settings.areStale()) {
      throw WouldBlock.INSTANCE;
    }
    return request.withSettings(settings.of(invocation.operation()));
  }

  Value distinct(FindRequest request, String path, Invocation invocation) {
    limitTime(invocation);
    Operation work = workOn(request.namespace(), invocation);
    return data.engine()
        .reads()
        .distinct(request.withSettings(settings.of(invocation.operation())), path, work);
  }

  long count(FindRequest request, Invocation invocation) {
    limitTime(invocation);
    Operation work = workOn(request.namespace(), invocation);
    return VirtualCollections.has(request.namespace())
        ? virtual.seenBy(invocation).count(request, invocation.operation())
        : data.engine().reads().count(request, work);
  }

  QueryCursor aggregate(AggregateRequest request, Invocation invocation) {
    limitTime(invocation);
    Operation work = workOn(request.namespace(), invocation);
    return VirtualCollections.has(request.namespace())
        ? virtual.seenBy(invocation).aggregate(request, invocation.operation())
        : data.engine().reads().aggregate(request, work);
  }

  /** Only a read of a stored collection may run as a short one: a view can have any stages. */
  private Operation workOn(Namespace namespace, Invocation invocation) {
    Operation work = invocation.work();
    if (ShortOperation.scans(work) && (VirtualCollections.has(namespace) || isView(namespace))) {
      ShortOperation.requireTime(work);
    }
    return work;
  }

  Doc explain(AggregateRequest request, Verbosity verbosity, RunningOperation operation) {
    return data.engine()
        .reads()
        .explain(request.withSettings(settings.of(operation)), verbosity, operation);
  }

  Doc explain(
      FindRequest request, boolean counting, Verbosity verbosity, RunningOperation operation) {
    return data.engine()
        .reads()
        .explain(request.withSettings(settings.of(operation)), counting, verbosity, operation);
  }

  Doc explainDistinct(
      FindRequest request, String path, Verbosity verbosity, RunningOperation operation) {
    return data.engine()
        .reads()
        .explainDistinct(request.withSettings(settings.of(operation)), path, verbosity, operation);
  }

  long wouldModify(UpdateStatement statement, RunningOperation operation) {
    return data.engine().writes().wouldModify(statement, operation);
  }

  /** What a cursor at the end of a capped collection waits for. */
  Signal signal(Namespace namespace, ReadAt at) {
    return VirtualCollections.isLog(namespace)
        ? signals.oplog()
        : signals.collection(namespace, at);
  }

  boolean isView(Namespace namespace) {
    return data.engine().listings().isView(namespace);
  }

  boolean isTimeSeries(Namespace namespace) {
    return data.engine().listings().isTimeSeries(namespace);
  }

  /** Fails if a write that is only explained would be refused because its target is a view. */
  void refuseView(Namespace namespace) {
    data.engine().listings().refuseView(namespace);
  }

  /** Whether a collection is capped, so that tailable cursors can read it. */
  boolean isCapped(Namespace namespace) {
    return VirtualCollections.isLog(namespace) || data.engine().listings().isCapped(namespace);
  }
}
