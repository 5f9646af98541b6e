// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.search;

import io.tapdb.commands.dispatch.Acknowledgement;
import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.Targets;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Nesting;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.document.update.DocumentLimits;
import io.tapdb.engine.define.SearchIndexChanges;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.replica.concern.WriteConcern;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.node.FeatureLevels;
import io.tapdb.replica.port.NodeClock;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** What the commands that define search indexes have in common. */
public record SearchDefining(NodeData data, FeatureLevels levels, Acknowledgement acknowledgement) {
  /** The size of the largest definition. */
  private static final int MAX_DEFINITION_BYTES = 256 << 10;

  /** All these commands. */
  public List<Command> commands(NodeClock clock, RandomGenerator random) {
    return List.of(
        new CreateSearchIndexesCommand(this, clock, random),
        new UpdateSearchIndexCommand(this, clock),
        new DropSearchIndexCommand(this));
  }

  static Namespace collection(Invocation invocation, Arguments arguments) {
    Namespace namespace = Targets.collection(invocation, arguments);
    if (Targets.isReserved(namespace)) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          "the system collection " + namespace + " has no search indexes");
    }
    return namespace;
  }

  /** The index that a request names; null if it names none. */
  static SearchIndexChanges.Choice choice(Arguments arguments) {
    String name = arguments.string("name", null);
    String id = arguments.string("id", null);
    if (name != null && id != null) {
      throw new TapdbException(ErrorCode.INVALID_OPTIONS, "Cannot set both 'name' and 'id'.");
    }
    return name == null && id == null ? null : new SearchIndexChanges.Choice(name, id);
  }

  static SearchIndexChanges.Choice requiredChoice(Arguments arguments) {
    SearchIndexChanges.Choice choice = choice(arguments);
    if (choice == null) {
      throw new TapdbException(ErrorCode.INVALID_OPTIONS, "Must set either 'name' or 'id'.");
    }
    return choice;
  }

  /**
   * Throws if a definition is wrong, or if its synonyms are in a collection the user cannot read.
   */
  SearchDefinition check(Invocation invocation, String type, Doc definition) {
    if (definition.length() > MAX_DEFINITION_BYTES
        || Nesting.of(definition) > DocumentLimits.DEFAULT.maxDepth() - 10) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the definition of a search index is nested too deeply, or has more than "
              + MAX_DEFINITION_BYTES
              + " bytes");
    }
    SearchDefinition parsed = data.engine().search().check(type, definition);
    for (String source : parsed.synonymSources()) {
      Namespace synonyms = Namespace.of(invocation.database(), source);
      if (!invocation.may(Action.FIND, Resource.of(synonyms))) {
        throw new TapdbException(
            ErrorCode.UNAUTHORIZED, "not authorized to read the synonyms in " + synonyms);
      }
    }
    return parsed;
  }

  /**
   * Commits a change, after raising the feature level. A level is never lowered, so a request that
   * would fail must not raise it.
   */
  <R> void commit(
      Invocation invocation,
      Namespace namespace,
      boolean hasDictionaries,
      WriteTask<R> change,
      Function<R, DocWriter> reply) {
    WriteConcern concern = acknowledgement.concern(invocation, WriteConcern.MAJORITY);
    int level = hasDictionaries ? FeatureLevel.DICTIONARIES : FeatureLevel.SEARCH_INDEXES;
    if (!levels.isSettled(level)) {
      data.engine().catalogChanges().tryOut(namespace, change);
    }
    Runnable submit =
        () ->
            data.engine()
                .catalogChanges()
                .submit(
                    namespace,
                    change,
                    invocation.operation(),
                    acknowledgement.listener(invocation, concern, reply));
    levels.run(
        level,
        hasDictionaries ? "analyzers with dictionaries" : "search indexes",
        invocation.operation(),
        submit,
        invocation::fail);
  }
}
