// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ScriptOperators;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.script.ScriptSource;
import java.util.List;
import java.util.Set;

/**
 * {@code $accumulator}: a state that scripts begin, advance and finish. Its {@code merge} is never
 * called, since a group sees all its rows in order, also when it spills.
 *
 * @param finish null if the state is the result
 */
record ScriptAccumulator(
    String init,
    Expression initArguments,
    String accumulate,
    Expression accumulateArguments,
    String finish,
    Operation operation)
    implements Accumulator {

  static final String NAME = "$accumulator";

  /** Rows wait until they have this size, and that of the state, which crosses with each call. */
  private static final int BATCH_BYTES = 4 << 10;

  private static final Set<String> FIELDS =
      Set.of("init", "initArgs", "accumulate", "accumulateArgs", "merge", "finalize", "lang");

  static Accumulator parse(Value argument, ParseContext context) {
    ScriptOperators.checkAllowed(NAME, context);
    if (!argument.isDocument()) {
      throw error(
          4544703, "expects an object as an argument; found: " + BsonTypes.name(argument.type()));
    }
    Doc fields = argument.doc();
    FieldCursor field = fields.fields();
    while (field.next()) {
      if (!FIELDS.contains(field.name())) {
        throw error(4544706, "got an unexpected field: " + field.name());
      }
    }
    Value language = fields.get("lang");
    if (!language.isMissing() && !language.sameBytes(Value.of("js"))) {
      throw error(language.isString() ? 4544705 : 4544704, "only supports lang: 'js'");
    }
    String init = source("init", required(fields, "init", 4544707), context);
    String accumulate = source("accumulate", required(fields, "accumulate", 4544708), context);
    var unused = source("merge", required(fields, "merge", 4544709), context);
    Value initArguments = fields.has("initArgs") ? fields.get("initArgs") : Value.array(Doc.EMPTY);
    return new ScriptAccumulator(
        init,
        ExpressionParser.parse(initArguments, context),
        accumulate,
        ExpressionParser.parse(required(fields, "accumulateArgs", 4544710), context),
        fields.has("finalize") ? source("finalize", fields.get("finalize"), context) : null,
        context.operation());
  }

  private static Value required(Doc fields, String name, int code) {
    if (!fields.has(name)) {
      throw error(code, "missing required argument '" + name + "'");
    }
    return fields.get(name);
  }

  private static String source(String name, Value given, ParseContext context) {
    Value source = ExpressionParser.parse(given, context).constant();
    if (source == null) {
      throw error(4544701, "'" + name + "' must be a constant expression");
    }
    if (!ScriptSource.is(source)) {
      throw error(4544702, "'" + name + "' must be a String or Code");
    }
    return ScriptSource.of(source);
  }

  private static TapdbException error(int code, String message) {
    return new TapdbException(AnyErrorCode.of(code), NAME + " " + message);
  }

  @Override
  public Fold start() {
    Dependencies read = new Dependencies();
    initArguments.addDependencies(read);
    if (read.isWhole() || !read.paths().isEmpty()) {
      throw error(4544714, "can't refer to the group key in $bucketAuto");
    }
    return start(Value.NULL, new Variables(operation));
  }

  @Override
  public Fold start(Value key, Variables variables) {
    Value arguments = initArguments.evaluate(key.isDocument() ? key.doc() : Doc.EMPTY, variables);
    if (!arguments.isArray()) {
      throw error(4544711, "initArgs must evaluate to an array: " + arguments);
    }
    return new State(operation.scripts().call(init, arguments.doc()));
  }

  @Override
  public void addDependencies(Dependencies needed) {
    accumulateArguments.addDependencies(needed);
  }

  private final class State implements Fold {
    private Value state;
    private DocWriter waiting;
    private long counted;

    State(Value first) {
      state = first;
    }

    @Override
    public long add(Doc row, Variables variables) {
      Value arguments = accumulateArguments.evaluate(row, variables);
      if (!arguments.isArray()) {
        throw error(4544712, "accumulateArgs must evaluate to an array: " + arguments);
      }
      waiting = (waiting == null ? DocWriter.array() : waiting).add(arguments);
      if (waiting.size() >= Math.max(BATCH_BYTES, state.length())) {
        advance();
      }
      long before = counted;
      counted = state.length() + (waiting == null ? 0L : waiting.size());
      return counted - before;
    }

    private void advance() {
      state = operation.scripts().fold(accumulate, state, waiting.buildArray().doc());
      waiting = null;
    }

    @Override
    public Value result() {
      if (waiting != null) {
        advance();
      }
      return finish == null
          ? state
          : operation.scripts().call(finish, Value.arrayOf(List.of(state)).doc());
    }
  }
}
