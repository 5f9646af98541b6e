// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.Scripts;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.script.ScriptSource;

/** {@code $where}: matches the documents for which a script is true. */
record WhereFilter(String source, String database, Operation operation) implements Filter {
  static Filter parse(Value argument, FilterParser parser) {
    if (parser.isInElement()) {
      throw LeafOperators.bad("$where can only be applied to the top-level document");
    }
    if (!parser.isForStored()) {
      throw LeafOperators.bad(
          "$where is not allowed in this context; in a pipeline, use $expr with $function");
    }
    if (argument.type() == BsonTypes.CODE_WITH_SCOPE) {
      throw new TapdbException(
          AnyErrorCode.of(4649201), "$where does not support code with a scope");
    }
    if (!ScriptSource.is(argument)) {
      throw LeafOperators.bad("$where got bad type: it must be a string or code");
    }
    WhereFilter filter =
        new WhereFilter(ScriptSource.of(argument), parser.database(), parser.context().operation());
    if (filter.source.isEmpty()) {
      throw LeafOperators.bad("code for $where cannot be empty");
    }
    filter.operation.checkJavaScript(ErrorCode.BAD_VALUE);
    filter.operation.scripts().compile(filter.source);
    return filter;
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    Scripts scripts = operation.scripts();
    scripts.defineStored(database);
    return scripts.test(source, document);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addWhole();
  }

  @Override
  public void describe(DocWriter into) {
    into.put("$where", ScriptSource.asCode(source));
  }

  @Override
  public void shape(StringBuilder into) {
    into.append("where");
  }
}
