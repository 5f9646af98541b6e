// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.commands.definition.NewerOperators;
import io.tapdb.commands.dispatch.Acknowledgement;
import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.ClonePrivileges;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.QueryOptions;
import io.tapdb.commands.dispatch.Step;
import io.tapdb.commands.dispatch.Steps;
import io.tapdb.commands.dispatch.Targets;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.engine.request.FindAndModifyRequest;
import io.tapdb.links.job.Job;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.level.StoredLevel;
import io.tapdb.replica.node.FeatureLevels;
import java.util.List;

/**
 * Lets clients store a job only once the data have {@link FeatureLevel#LINKS}, because a primary of
 * an earlier version would neither run it nor check who writes it. Only inserts and updates can
 * store one: transactions, {@code $out} and {@code $merge} cannot write to {@link Job#STORED}.
 *
 * <p>The level is never lowered, so a request that its command will refuse does not raise it.
 */
public record JobStep(
    NodeData data, FeatureLevels levels, QueryOptions options, Acknowledgement acknowledgement)
    implements Step {
  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    if (!namesJobs(invocation)) {
      return true;
    }
    String newer = NewerOperators.in(invocation.command());
    int level = newer == null ? FeatureLevel.LINKS : FeatureLevel.NEWER_OPERATORS;
    if (levels.isSettled(level)) {
      return true;
    }
    // a write that has waited could no longer be moved to another thread
    ShortOperation.requireTime(invocation.work());
    boolean[] waits = new boolean[1];
    if (!data.use(() -> waits[0] = storesJob(invocation, level))) {
      throw NodeData.dataUnavailable();
    }
    if (waits[0]) {
      Runnable write = () -> rest.resume(invocation);
      levels.run(
          level, newer == null ? "jobs" : newer, invocation.operation(), write, invocation::fail);
    }
    return !waits[0];
  }

  /** Whether a request is a write that names the collection of jobs. Every request is tested. */
  private static boolean namesJobs(Invocation invocation) {
    Command found = invocation.found();
    Doc command = invocation.command();
    if (found instanceof BulkWriteCommand) {
      Value namespaces = command.get("nsInfo");
      FieldCursor each = (namespaces.isArray() ? namespaces.doc() : Doc.EMPTY).fields();
      while (each.next()) {
        if (each.value().isDocument() && is(each.value().doc().get("ns"), Job.STORED.toString())) {
          return true;
        }
      }
      return false;
    }
    return invocation.database().equals(Job.STORED.database())
        && (found instanceof InsertCommand
            || found instanceof UpdateCommand
            || found instanceof FindAndModifyCommand)
        && is(command.get(command.firstName()), Job.STORED.collection());
  }

  private static boolean is(Value name, String expected) {
    return name.isString() && name.string().equals(expected);
  }

  private boolean storesJob(Invocation invocation, int level) {
    List<BulkStep> writes;
    try {
      var unused = acknowledgement.concern(invocation);
      writes = invocation.transactionUse() == null ? writes(invocation) : List.of();
    } catch (TapdbException reportedByTheCommand) {
      return false;
    }
    return writes.stream().anyMatch(write -> storesJob(invocation, write, level));
  }

  private boolean storesJob(Invocation invocation, BulkStep write, int level) {
    if (!write.namespace().equals(Job.STORED)) {
      return false;
    }
    return switch (write) {
      case BulkStep.Insert insert ->
          insert.documents().stream().anyMatch(job -> isAccepted(invocation, job));
      case BulkStep.Update update -> update.statement().upsert() || changesBelow(level);
      case BulkStep.Delete delete -> false;
    };
  }

  /** The writes of a request, parsed as its command parses them. */
  private List<BulkStep> writes(Invocation invocation) {
    Doc command = invocation.command();
    var unused = Arguments.lenient(command).flag("ordered", true);
    return switch (invocation.found()) {
      case InsertCommand insert -> {
        List<Doc> jobs = Arguments.strict(command, InsertCommand.FIELDS).documents("documents");
        options.checkBatch(jobs.size());
        yield List.of(new BulkStep.Insert(0, Job.STORED, jobs));
      }
      case UpdateCommand update -> {
        Arguments arguments = Arguments.strict(command, UpdateCommand.FIELDS);
        List<Doc> statements = arguments.documents("updates");
        options.checkBatch(statements.size());
        Doc let = arguments.document("let", Doc.EMPTY);
        yield statements.stream()
            .<BulkStep>map(
                each -> new BulkStep.Update(0, update.read(invocation, Job.STORED, each, let)))
            .toList();
      }
      case FindAndModifyCommand modify -> {
        Arguments arguments = Arguments.strict(command, FindAndModifyCommand.FIELDS);
        FindAndModifyRequest request = FindAndModifyCommand.request(options, Job.STORED, arguments);
        yield request.removes() ? List.of() : List.of(new BulkStep.Update(0, request.statement()));
      }
      default -> {
        Arguments arguments = Arguments.strict(command, BulkWriteCommand.FIELDS);
        var unusedCursor = arguments.document("cursor", Doc.EMPTY);
        var unusedErrorsOnly = arguments.flag("errorsOnly", false);
        yield BulkOperations.read(options, invocation, arguments);
      }
    };
  }

  /** Once the data have the level, changing a job needs no majority, which may be missing. */
  private boolean changesBelow(int level) {
    return Targets.exists(data, Job.STORED) && StoredLevel.read(data.engine()) < level;
  }

  private static boolean isAccepted(Invocation invocation, Doc job) {
    try {
      var unused = ClonePrivileges.checkConfigWrite(invocation, Job.STORED, job);
      return true;
    } catch (TapdbException reportedByTheWrite) {
      return false;
    }
  }
}
