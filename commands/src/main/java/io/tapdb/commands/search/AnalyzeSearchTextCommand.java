// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.search;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.Targets;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.syntax.SearchSyntax;
import io.tapdb.document.search.text.SampleText;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.searchindex.MissingIndexes;
import io.tapdb.engine.searchindex.VersionStatus;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Shows the tokens of a text under an analyzer of a search index. It reads no documents. */
public final class AnalyzeSearchTextCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("analyzeSearchText", "shows the tokens that a search index makes of a text")
          .needs(Action.LIST_SEARCH_INDEXES.onCollection())
          .build();
  private static final Set<String> FIELDS =
      Set.of("text", "index", "path", "type", "multi", "analyzer");
  private static final int MAX_TEXT_BYTES = 64 << 10;

  private final NodeData data;

  public AnalyzeSearchTextCommand(NodeData data) {
    super(SPEC);
    this.data = data;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Namespace namespace = Targets.collection(invocation, arguments);
    SampleText sample = sample(arguments);
    SearchIndexEntry index = serving(namespace, arguments.string("index", "default"));
    Doc definition =
        arguments.isGiven("path")
            ? index.definition()
            : dynamic(index.definition(), arguments.string("analyzer", null));
    invocation.reply(
        new DocWriter()
            .put("index", index.name())
            .put("definitionVersion", index.version())
            .copyAll(data.engine().search().analyze(definition, sample, invocation.operation())));
  }

  private static SampleText sample(Arguments arguments) {
    for (String field : FIELDS) {
      if (arguments.isGiven(field) && arguments.value(field).length() > MAX_TEXT_BYTES) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE, "'" + field + "' must be shorter than 64 KiB");
      }
    }
    String type = arguments.string("type", null);
    String multi = arguments.string("multi", null);
    if (arguments.isGiven("path") && arguments.isGiven("analyzer")) {
      throw new TapdbException(ErrorCode.INVALID_OPTIONS, "Cannot set both 'path' and 'analyzer'.");
    }
    if (!arguments.isGiven("path") && (type != null || multi != null)) {
      throw new TapdbException(ErrorCode.INVALID_OPTIONS, "'type' and 'multi' need a 'path'");
    }
    if (type != null && !SampleText.TYPES.contains(type)) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "'type' must be one of " + SampleText.TYPES);
    }
    return new SampleText(
        arguments.requiredString("text"), arguments.string("path", "any"), type, multi);
  }

  /** The definition that answers searches on this member, or the newest if none does. */
  private SearchIndexEntry serving(Namespace namespace, String name) {
    CollectionEntry collection = data.engine().databases().catalog().find(namespace);
    SearchIndexEntry newest = collection == null ? null : collection.searchIndex(name);
    if (collection == null || newest == null) {
      throw new TapdbException(
          collection == null ? ErrorCode.NAMESPACE_NOT_FOUND : ErrorCode.INDEX_NOT_FOUND,
          "cannot use the search index '"
              + name
              + "' of "
              + namespace
              + ": "
              + MissingIndexes.reason(collection));
    }
    if (!newest.type().equals(SearchSyntax.TEXT_TYPE)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the index '" + name + "' has the type vectorSearch, which has no analyzers");
    }
    return data.engine().search().status(collection, newest).stream()
        .filter(VersionStatus::queryable)
        .map(VersionStatus::index)
        .findFirst()
        .orElse(newest);
  }

  /** A definition in which any field has that analyzer, or else the default ones of the index. */
  private static Doc dynamic(Doc definition, @Nullable String analyzer) {
    return new DocWriter()
        .put("analyzers", definition.get("analyzers"))
        .put("analyzer", analyzer == null ? definition.get("analyzer") : Value.of(analyzer))
        .put("searchAnalyzer", analyzer == null ? definition.get("searchAnalyzer") : Value.MISSING)
        .open("mappings")
        .put("dynamic", true)
        .close()
        .build();
  }
}
