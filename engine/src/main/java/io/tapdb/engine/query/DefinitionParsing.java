// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Fusion;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.script.ScriptUse;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.define.DefinitionParser;

/** Parses the pipelines of views and the validators of collections. */
public record DefinitionParsing(Queries queries, Operation operation) implements DefinitionParser {
  @Override
  public void checkView(Doc options) {
    String scoring = ExpressionText.operatorAmong(options.get(ViewEntry.PIPELINE), Fusion.SCORING);
    if (scoring != null) {
      throw new TapdbException(
          ErrorCode.OPTION_NOT_SUPPORTED_ON_VIEW, scoring + " cannot be used in a view definition");
    }
    var unused =
        ResolvedView.parse(
            options.get(ViewEntry.PIPELINE),
            queries
                .parsing(operation)
                .withCollation(Collation.in(options))
                .withScripts(ScriptUse.STORED));
  }

  @Override
  public void checkValidator(Doc options) {
    if (options.has(Validator.OPTION)) {
      var unused = validator(options, queries.parsing(operation));
    }
  }

  @Override
  public void checkFilter(Doc filter) {
    // like a validator, it is tested on one document at a time
    checkValidator(new DocWriter().put(Validator.OPTION, filter).build());
  }

  /** The validator in the options of a collection. */
  public static Validator validator(Doc options, ParseContext parsing) {
    return new Validator(
        options, parsing.withCollation(Collation.in(options)).withScripts(ScriptUse.REFUSED));
  }
}
