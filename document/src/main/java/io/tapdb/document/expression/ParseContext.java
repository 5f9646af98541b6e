// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.script.ScriptUse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The context in which filters, projections and expressions are parsed: the operation they will run
 * for, the clock and randomness they use, and the command's variables.
 *
 * @param operation checked for interrupts
 * @param nowMillis the value of {@code $$NOW}, in milliseconds since the epoch
 * @param clock the time of {@code $currentDate}, which goes on while a request runs
 * @param random the source of {@code $rand} and {@code $sample}
 * @param variables the values of the command's variables
 * @param collation how strings are compared
 * @param cost the memory of what has been parsed
 * @param ofIndex whether it is the filter of a partial index. That must choose the same documents
 *     in every release, so corrections of its operators do not apply.
 * @param scripts what becomes of JavaScript
 * @param searchMeta the variable {@code $$SEARCH_META}; null unless a {@code $search} comes before
 */
public record ParseContext(
    Operation operation,
    long nowMillis,
    InstantSource clock,
    RandomGenerator random,
    Map<String, Value> variables,
    Collation collation,
    ParseCost cost,
    boolean ofIndex,
    ScriptUse scripts,
    SearchMeta searchMeta) {

  private static final int WORK_PER_VARIABLE = 16;

  /** A context whose clock stands still. */
  public ParseContext(Operation operation, long nowMillis, RandomGenerator random) {
    this(operation, nowMillis, InstantSource.fixed(Instant.ofEpochMilli(nowMillis)), random);
  }

  public ParseContext(
      Operation operation, long nowMillis, InstantSource clock, RandomGenerator random) {
    this(
        operation,
        nowMillis,
        clock,
        random,
        Map.of(),
        Collation.SIMPLE,
        new ParseCost(operation),
        false,
        ScriptUse.RUN,
        null);
  }

  /** The same context for the filter of a partial index. */
  public ParseContext forIndex() {
    return new ParseContext(
        operation,
        nowMillis,
        clock,
        random,
        variables,
        collation,
        cost,
        true,
        ScriptUse.STORED,
        searchMeta);
  }

  /** The same context for a text that is stored. */
  public ParseContext withScripts(ScriptUse use) {
    return new ParseContext(
        operation, nowMillis, clock, random, variables, collation, cost, ofIndex, use, searchMeta);
  }

  /** The same context with another collation. */
  public ParseContext withCollation(Collation other) {
    return other.equals(collation)
        ? this
        : new ParseContext(
            operation,
            nowMillis,
            clock,
            random,
            variables,
            other.metered(operation.meter()),
            cost,
            ofIndex,
            scripts,
            searchMeta);
  }

  /** The same context with a cost of its own, for what is parsed again for each row. */
  public ParseContext apart() {
    return new ParseContext(
        operation,
        nowMillis,
        clock,
        random,
        variables,
        collation,
        new ParseCost(operation),
        ofIndex,
        scripts,
        searchMeta);
  }

  /** The same context with a new {@code $$SEARCH_META}. */
  public ParseContext withSearchMeta() {
    return new ParseContext(
        operation,
        nowMillis,
        clock,
        random,
        variables,
        collation,
        cost,
        ofIndex,
        scripts,
        new SearchMeta());
  }

  /** The same context with more variables. */
  public ParseContext with(Map<String, Value> added) {
    operation.meter().count((long) WORK_PER_VARIABLE * variables.size());
    Map<String, Value> more = new LinkedHashMap<>(variables);
    more.putAll(added);
    return new ParseContext(
        operation, nowMillis, clock, random, more, collation, cost, ofIndex, scripts, searchMeta);
  }

  /**
   * The same context with the variables of a command's {@code let} document. Their values are
   * expressions that read no field; each may use the variables before it.
   */
  public ParseContext withLet(Doc let) {
    cost.addText(let);
    ParseContext context = with(Map.of());
    FieldCursor field = let.fields();
    while (field.next()) {
      if (field.nameIs("NOW") || field.nameIs("CLUSTER_TIME")) {
        throw new TapdbException(AnyErrorCode.of(4738901), "'let' cannot set $$" + field.name());
      }
      VariableNames.checkUser(field.name());
      Expression expression = ExpressionParser.parse(field.value(), context);
      Dependencies needed = new Dependencies();
      expression.addDependencies(needed);
      if (needed.isWhole() || !needed.paths().isEmpty()) {
        throw new TapdbException(
            QueryErrorCode.LET_READS_FIELD,
            "Command let Expression tried to access a field, but this is not allowed because"
                + " command let expressions run before the query examines any documents.");
      }
      Value value = expression.evaluate(Doc.EMPTY, new Variables(operation));
      if (expression.constant() == null) {
        cost.add(value.length());
      }
      context.variables.put(field.name(), value);
    }
    return context;
  }
}
