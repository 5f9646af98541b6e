// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.regex.Matches;
import io.tapdb.document.regex.RegexProgram;

/** {@code $regexMatch}, {@code $regexFind} and {@code $regexFindAll}. */
final class RegexOperators extends ScopedExpression {
  private enum Kind {
    MATCH,
    FIND,
    FIND_ALL
  }

  private final Kind kind;
  private final Expression[] operands;
  private final RegexProgram constant;

  private RegexOperators(Kind kind, Expression[] operands, RegexProgram constant) {
    this.kind = kind;
    this.operands = operands;
    this.constant = constant;
  }

  static void register(OperatorRegistry registry) {
    register(registry, "$regexMatch", Kind.MATCH);
    register(registry, "$regexFind", Kind.FIND);
    register(registry, "$regexFindAll", Kind.FIND_ALL);
  }

  private static void register(OperatorRegistry registry, String name, Kind kind) {
    NamedArguments arguments =
        NamedArguments.of(name, 51103, 31024)
            .required("input", 31022)
            .required("regex", 31023)
            .optional("options");
    registry.special(
        name,
        (argument, parser) -> {
          Expression[] operands = arguments.parse(argument, parser);
          ParseContext context = parser.context();
          return Call.folded(
              new RegexOperators(kind, operands, precompiled(operands, context)),
              operands,
              context);
        });
  }

  private static RegexProgram precompiled(Expression[] operands, ParseContext context) {
    Value regex = operands[1].constant();
    Value options = operands[2] == null ? null : operands[2].constant();
    if (regex == null || (operands[2] != null && options == null)) {
      return null;
    }
    context.cost().addPattern(regex);
    return program(regex, options, new Variables(context.operation()));
  }

  /** The compiled pattern, or null when the regex is null or missing. */
  private static RegexProgram program(Value regex, Value options, Variables variables) {
    String letters = "";
    if (options != null && !options.isNullish()) {
      letters =
          StringOperands.require(options, QueryErrorCode.REGEX_OPTIONS_NOT_STRING, "'options'")
              .string();
    }
    if (regex.isNullish()) {
      return null;
    }
    if (regex.type() != BsonTypes.REGEX) {
      Value pattern =
          StringOperands.require(regex, QueryErrorCode.REGEX_NOT_STRING_OR_REGEX, "'regex'");
      return compiled(pattern.string(), letters, variables);
    }
    String own = regex.regexOptions();
    if (!own.isEmpty() && !letters.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.REGEX_OPTIONS_TWICE,
          "found regex options specified in both 'regex' and 'options' fields");
    }
    return compiled(regex.regexPattern(), own.isEmpty() ? letters : own, variables);
  }

  /** The compiled form of a value of the type regex. */
  static RegexProgram program(Value regex, Variables variables) {
    return program(regex, null, variables);
  }

  /** An invalid pattern has other codes here than in a filter. */
  private static RegexProgram compiled(String pattern, String options, Variables variables) {
    if (options.contains("\0")) {
      throw new TapdbException(AnyErrorCode.of(51110), "'options' cannot contain a null byte");
    }
    try {
      return RegexProgram.of(pattern, options, variables.operation());
    } catch (TapdbException invalid) {
      if (invalid.code() == QueryErrorCode.REGEX_INVALID) {
        throw new TapdbException(AnyErrorCode.of(51111), invalid.getMessage());
      }
      throw invalid.code() == ErrorCode.BAD_VALUE && pattern.contains("\0")
          ? new TapdbException(AnyErrorCode.of(51109), invalid.getMessage())
          : invalid;
    }
  }

  @Override
  Value compute(Doc root, Variables variables) {
    Value input = operands[0].evaluate(root, variables);
    if (!input.isNullish()) {
      StringOperands.require(input, QueryErrorCode.REGEX_INPUT_NOT_STRING, "'input'");
    }
    variables.countOperand(input);
    RegexProgram program = constant;
    if (program == null) {
      program =
          program(
              operands[1].evaluate(root, variables),
              operands[2] == null ? null : operands[2].evaluate(root, variables),
              variables);
    }
    if (program == null || input.isNullish()) {
      return nothing();
    }
    if (kind != Kind.MATCH) {
      // as a Java string, with up to two bytes for each
      variables.hold(2L * input.length());
    }
    String text = kind == Kind.MATCH ? null : input.string();
    return switch (kind) {
      case MATCH -> Value.of(program.find(input));
      case FIND ->
          program.search(
              text, m -> m.find() ? match(m, text, characters(text, m), variables) : Value.NULL);
      case FIND_ALL -> program.search(text, m -> all(m, text, variables));
    };
  }

  private Value nothing() {
    return switch (kind) {
      case MATCH -> Value.FALSE;
      case FIND -> Value.NULL;
      case FIND_ALL -> Value.array(Doc.EMPTY);
    };
  }

  private static int characters(String text, Matches match) {
    return text.codePointCount(0, match.start(0));
  }

  private static Value all(Matches found, String text, Variables variables) {
    ArrayWriter matches = new ArrayWriter(variables);
    int counted = 0;
    int index = 0;
    boolean more = true;
    while (more && found.find()) {
      variables.countStep();
      index += text.codePointCount(counted, found.start(0));
      counted = found.start(0);
      long before = variables.held();
      Value match = match(found, text, index, variables);
      variables.holdOnly(before);
      matches.add(match);
      // no search begins at the end of the text, where it could find an empty match
      int next = found.end(0);
      if (next == found.start(0) && next < text.length()) {
        next = text.offsetByCodePoints(next, 1);
      }
      more = next < text.length();
    }
    return matches.build();
  }

  private static Value match(Matches match, String text, int index, Variables variables) {
    // groups may overlap, so each can be as long as the text
    long characters = 0;
    for (int i = 0; i <= match.groupCount(); i++) {
      characters += match.end(i) - match.start(i);
    }
    ValueLimits.checkBytes(characters);
    variables.holdInBuffer(characters + match.groupCount());
    DocWriter writer = new DocWriter(64);
    writer.put("match", text.substring(match.start(0), match.end(0)));
    writer.put("idx", index).openArray("captures");
    for (int i = 1; i <= match.groupCount(); i++) {
      if (match.start(i) < 0) {
        writer.add(Value.NULL);
      } else {
        writer.add(text.substring(match.start(i), match.end(i)));
      }
    }
    return Value.of(writer.close().build());
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(operands);
  }
}
