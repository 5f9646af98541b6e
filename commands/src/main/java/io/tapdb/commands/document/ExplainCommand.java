// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.commands.dispatch.AccessCheck;
import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.CommandTable;
import io.tapdb.commands.dispatch.GenericFields;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.PipelinePrivileges;
import io.tapdb.commands.dispatch.QueryOptions;
import io.tapdb.commands.dispatch.Targets;
import io.tapdb.commands.dispatch.VirtualCollections;
import io.tapdb.commands.dispatch.WritePrivileges;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindAndModifyRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.replica.identity.Action;
import java.util.List;
import java.util.Set;

/** Shows how another command would be executed. Writes are only planned. */
public final class ExplainCommand extends Command {

  private final DocumentReads reads;
  private final QueryOptions options;
  private final ExplainReplies replies;
  private final CommandTable commands;

  public ExplainCommand(
      DocumentReads reads, QueryOptions options, ExplainReplies replies, CommandTable commands) {
    super(
        CommandSpec.of("explain", "shows how another command would be executed")
            .mayNeed(
                request -> check(request, commands),
                Action.FIND.onCollection(),
                Action.INSERT.onCollection(),
                Action.UPDATE.onCollection(),
                Action.REMOVE.onCollection(),
                Action.BYPASS_DOCUMENT_VALIDATION.onCollection())
            .build());
    this.reads = reads;
    this.options = options;
    this.replies = replies;
    this.commands = commands;
  }

  /** Explaining a command needs what running it needs. */
  private static void check(AccessCheck outer, CommandTable commands) {
    Value explained = outer.arguments().first();
    if (!explained.isDocument() || explained.doc().isEmpty()) {
      return;
    }
    AccessCheck request = new AccessCheck(outer.identity(), outer.database(), explained.doc());
    switch (explained.doc().firstName()) {
      case "find", "count", "distinct" -> request.need(Action.FIND.onCollection());
      case "aggregate" -> PipelinePrivileges.ofAggregate(request);
      case "mapReduce", "mapreduce" -> {
        request.need(Action.FIND.onCollection());
        MapReduceCommand.checkOutput(request);
      }
      case "update" -> {
        request.need(Action.UPDATE.onCollection());
        WritePrivileges.ofUpdate(request);
      }
      case "delete" -> {
        request.need(Action.REMOVE.onCollection());
        WritePrivileges.bypass(request);
      }
      case "findAndModify", "findandmodify" -> {
        request.need(Action.FIND.onCollection());
        WritePrivileges.ofFindAndModify(request);
      }
      default -> throw refusal(explained.doc().firstName(), commands);
    }
  }

  private static TapdbException refusal(String name, CommandTable commands) {
    return commands.find(name) == null
        ? new TapdbException(
            ErrorCode.COMMAND_NOT_FOUND, "explain does not know the command: " + name)
        : new TapdbException(ErrorCode.ILLEGAL_OPERATION, "cannot explain the command: " + name);
  }

  /** The explained command, its collection, and how much to show. */
  private record Asked(
      Arguments arguments, Namespace namespace, Verbosity verbosity, Invocation invocation) {}

  @Override
  public void run(Invocation invocation) {
    Arguments own = Arguments.strict(invocation.command(), Set.of("verbosity"));
    Doc explained = own.requiredDocument(name());
    GenericFields.checkDatabase(explained, "explain command", invocation.database());
    Verbosity verbosity = verbosity(own.string("verbosity", "allPlansExecution"));
    replies.send(invocation, explained, explain(explained, verbosity, invocation));
  }

  private static Verbosity verbosity(String name) {
    return switch (name) {
      case "queryPlanner" -> Verbosity.QUERY_PLANNER;
      case "executionStats" -> Verbosity.EXECUTION_STATS;
      case "allPlansExecution" -> Verbosity.ALL_PLANS_EXECUTION;
      default ->
          throw new TapdbException(
              ErrorCode.BAD_VALUE,
              "Enumeration value '"
                  + name
                  + "' for field 'explain.verbosity' is not a valid value.");
    };
  }

  private Doc explain(Doc explained, Verbosity verbosity, Invocation invocation) {
    String name = explained.firstName();
    if (name == null) {
      throw new TapdbException(
          ErrorCode.COMMAND_NOT_FOUND,
          "the command to explain is empty; its first field must be the command's name");
    }
    return switch (name) {
      case "find" -> find(asked(explained, FindCommand.FIELDS, verbosity, invocation));
      case "count" -> count(asked(explained, CountCommand.FIELDS, verbosity, invocation));
      case "distinct" -> distinct(asked(explained, DistinctCommand.FIELDS, verbosity, invocation));
      case "aggregate" -> aggregate(explained, verbosity, invocation);
      case "mapReduce", "mapreduce" -> mapReduce(explained, verbosity, invocation);
      case "update" -> update(asked(explained, UpdateCommand.FIELDS, verbosity, invocation));
      case "delete" -> delete(asked(explained, DeleteCommand.FIELDS, verbosity, invocation));
      case "findAndModify", "findandmodify" ->
          findAndModify(asked(explained, FindAndModifyCommand.FIELDS, verbosity, invocation));
      default -> throw refusal(name, commands);
    };
  }

  private static Asked asked(
      Doc explained, Set<String> fields, Verbosity verbosity, Invocation invocation) {
    Arguments arguments = Arguments.strict(explained, fields);
    Namespace namespace = Targets.collection(invocation.database(), arguments);
    VirtualCollections.refuse(namespace, "explain");
    return new Asked(arguments, namespace, verbosity, invocation);
  }

  private Doc plan(Asked asked, FindRequest request, boolean counting) {
    return reads.explain(request, counting, asked.verbosity(), asked.invocation().operation());
  }

  private Doc find(Asked asked) {
    return plan(
        asked, FindCommand.request(reads, options, asked.namespace(), asked.arguments()), false);
  }

  private Doc count(Asked asked) {
    return plan(asked, CountCommand.request(options, asked.namespace(), asked.arguments()), true);
  }

  private Doc distinct(Asked asked) {
    return reads.explainDistinct(
        DistinctCommand.request(options, asked.namespace(), asked.arguments()),
        asked.arguments().requiredString("key"),
        asked.verbosity(),
        asked.invocation().operation());
  }

  private Doc aggregate(Doc explained, Verbosity verbosity, Invocation invocation) {
    Arguments arguments = Arguments.strict(explained, AggregateCommand.FIELDS);
    Namespace namespace = AggregateCommand.namespace(invocation.database(), arguments);
    VirtualCollections.refuse(namespace, name());
    return reads.explain(
        AggregateCommand.request(options, namespace, arguments), verbosity, invocation.operation());
  }

  private Doc mapReduce(Doc explained, Verbosity verbosity, Invocation invocation) {
    AggregateRequest request = MapReduceCommand.prepare(reads, options, explained, invocation);
    VirtualCollections.refuse(request.namespace(), name());
    return reads.explain(request, verbosity, invocation.operation());
  }

  private Doc update(Asked asked) {
    Doc let = asked.arguments().document("let", Doc.EMPTY);
    UpdateStatement statement =
        UpdateCommand.parse(options, asked.namespace(), only(asked, "updates"), let);
    return write(asked, ExplainedWrite.update(statement));
  }

  private Doc delete(Asked asked) {
    Doc let = asked.arguments().document("let", Doc.EMPTY);
    DeleteCommand.Statement statement =
        DeleteCommand.parse(options, asked.namespace(), only(asked, "deletes"), let);
    return write(asked, ExplainedWrite.delete(statement.target(), statement.multi()));
  }

  private Doc findAndModify(Asked asked) {
    FindAndModifyRequest request =
        FindAndModifyCommand.request(options, asked.namespace(), asked.arguments());
    return write(
        asked,
        request.removes()
            ? ExplainedWrite.delete(request.statement().target(), false)
            : ExplainedWrite.update(request.statement()));
  }

  private Doc write(Asked asked, ExplainedWrite write) {
    reads.refuseView(asked.namespace());
    return write.account(
        plan(asked, write.query(), false),
        update -> reads.wouldModify(update, asked.invocation().operation()));
  }

  private static Doc only(Asked asked, String field) {
    List<Doc> statements = asked.arguments().documents(field);
    if (statements.size() != 1) {
      throw new TapdbException(
          ErrorCode.INVALID_LENGTH, "explained write batches must be of size 1");
    }
    return statements.getFirst();
  }
}
