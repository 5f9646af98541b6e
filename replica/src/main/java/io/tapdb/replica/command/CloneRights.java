// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.clone.CloneRequest;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.Privilege;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.job.Authors;
import io.tapdb.replica.job.Job;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/**
 * The privileges that a clone needs. Those of a job are demanded of clients that write or run it,
 * and of its author during each scheduled run.
 */
public final class CloneRights {
  private static final List<Action> OF_TARGET =
      List.of(Action.CREATE_COLLECTION, Action.CREATE_INDEX, Action.INSERT);

  private CloneRights() {}

  /** What may be needed on the target. */
  public static Privilege[] ofTargets(Privilege.Resource target) {
    return Stream.concat(OF_TARGET.stream(), Stream.of(Action.DROP_COLLECTION, Action.UPDATE))
        .map(action -> new Privilege(action, target))
        .toArray(Privilege[]::new);
  }

  /** What may be needed on target and origin. */
  public static Privilege[] all(boolean isDatabase) {
    Privilege.Resource data =
        isDatabase ? Privilege.Resource.DATABASE : Privilege.Resource.COLLECTION;
    return Stream.concat(
            Stream.of(ofTargets(data)),
            Stream.of(new Privilege(Action.FIND, data), Action.REPL_SET_CONFIGURE.onCluster()))
        .toArray(Privilege[]::new);
  }

  /** The rule of {@code cloneCollection} and {@code cloneDatabase}. */
  public static void ofCommand(AccessCheck sender) {
    check(CloneRequest.parse(sender.command(), Arguments::isGeneric), sender);
  }

  /** The rule of {@code runJob}; what the job itself needs is checked when it has been read. */
  public static void ofRunJob(AccessCheck sender) {
    sender.need(Action.UPDATE, Resource.collection(Job.STORED.database(), Job.STORED.collection()));
  }

  /** Refuses a job unless the client could run all its commands. */
  public static void checkJob(Job job, Invocation invocation) {
    if (invocation.isRestricted()) {
      AccessCheck sender =
          new AccessCheck(invocation.identity(), invocation.database(), invocation.command());
      job.steps().forEach(step -> check(step, sender));
    }
  }

  /** Refuses a command of a job unless that user could run it. */
  public static void checkStep(CloneRequest step, Identity user) {
    String name = step.isDatabase() ? "cloneDatabase" : "cloneCollection";
    check(step, new AccessCheck(user, "admin", new DocWriter().put(name, 1).build()));
  }

  /** Another set is read with the credentials that the node has stored. */
  private static void check(CloneRequest request, AccessCheck sender) {
    ofTarget(request, sender);
    if (request.origin().isRemote()) {
      sender.need(Action.REPL_SET_CONFIGURE, Resource.CLUSTER);
    } else {
      sender.need(Action.FIND, resource(request, request.origin().namespace()));
    }
  }

  /** Checks the privileges on the target. One who may replace all of it may replace a part. */
  public static void ofTarget(CloneRequest request, AccessCheck sender) {
    Resource target = resource(request, request.target());
    OF_TARGET.forEach(action -> sender.need(action, target));
    if (request.isDatabase()) {
      // its views show any of its collections
      sender.need(Action.FIND, target);
    }
    if (request.mode() == CloneRequest.Mode.DROP) {
      sender.need(Action.DROP_COLLECTION, target);
    } else if (request.mode() == CloneRequest.Mode.UPSERT
        && !sender.has(Action.DROP_COLLECTION, target)) {
      sender.need(Action.UPDATE, target);
    }
  }

  private static Resource resource(CloneRequest request, Namespace namespace) {
    return request.isDatabase()
        ? Resource.database(namespace.database())
        : Resource.collection(namespace.database(), namespace.collection());
  }

  /** Checks a document that a client writes to {@code config}, and returns the one to store. */
  static Doc checkConfigWrite(Invocation invocation, Namespace namespace, Doc document) {
    if (!namespace.equals(Job.STORED)) {
      return document;
    }
    checkJob(new Job(document, ZoneOffset.UTC).checkState(), invocation);
    return Authors.sign(
        document, invocation.isRestricted() ? invocation.identity() : Identity.NOBODY);
  }
}
