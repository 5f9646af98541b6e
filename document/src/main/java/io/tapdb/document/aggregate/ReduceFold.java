// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ScriptOperators;
import io.tapdb.document.script.ScriptSource;
import java.util.List;

/**
 * The reduce phase of {@code mapReduce}: calls a script with a key and the values emitted for it.
 */
public final class ReduceFold implements ValueAccumulator.ValueFold {
  /** Its name in MongoDB's plans. */
  public static final String NAME = "$_internalJsReduce";

  /** With more, the values are reduced to one, which is reduced again with the later ones. */
  private static final int MAX_BYTES = 8 << 20;

  /** A small value takes several times its size in a list. */
  private static final int LIST_FACTOR = 5;

  private final String source;
  private final Operation operation;
  private Value key;
  private DocWriter values = DocWriter.array();

  /** The size of the values after the last reduction. */
  private int reduced;

  private ReduceFold(String source, Operation operation) {
    this.source = source;
    this.operation = operation;
  }

  static Accumulator parse(Value argument, ParseContext context) {
    ScriptOperators.checkAllowed(NAME, context);
    Doc fields = argument.isDocument() ? argument.doc() : Doc.EMPTY;
    if (!ScriptSource.is(fields.get("eval")) || !fields.has("data")) {
      throw new TapdbException(
          AnyErrorCode.of(31326),
          NAME + " requires an object with 'data', and with the reduce function in 'eval'");
    }
    String source = ScriptSource.of(fields.get("eval"));
    return new ValueAccumulator(
        ExpressionParser.parse(fields.get("data"), context),
        () -> new ReduceFold(source, context.operation()));
  }

  @Override
  public long add(Value emitted) {
    if (!emitted.isDocument() || !emitted.doc().has("k") || !emitted.doc().has("v")) {
      throw new TapdbException(
          AnyErrorCode.of(31251), NAME + " requires its data to have the fields 'k' and 'v'");
    }
    long before = key == null ? 0 : (long) key.length() + values.size();
    if (key == null) {
      key = emitted.doc().get("k").detached();
    }
    if (values.size() - reduced > Math.max(MAX_BYTES, reduced)) {
      Value one = result();
      values = DocWriter.array().add(one);
      reduced = values.size();
    }
    values.add(emitted.doc().get("v"));
    return key.length() + values.size() - before;
  }

  /** The last value comes first, as in MongoDB. */
  @Override
  public Value result() {
    try (MemoryClaim claim = new MemoryClaim(operation)) {
      claim.resize((long) LIST_FACTOR * values.size());
      Value newestFirst = Value.arrayOf(values.buildArray().doc().values().reversed());
      Doc arguments = Value.arrayOf(List.of(key, newestFirst)).doc();
      claim.resize(arguments.length());
      return operation.scripts().call(source, arguments);
    }
  }
}
