// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.MalformedJson;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A parameter of a node, by the name that {@code setParameter} and {@code getParameter} use.
 * Thread-safe.
 *
 * @param <T> its type in code
 */
public final class Parameter<T> {
  private static final int MAX_TEXT_BYTES = 64 * 1024;

  private final String name;
  private final boolean atStart;
  private final boolean atRuntime;
  private final Function<Value, T> parser;
  private final Function<T, Value> shown;
  private volatile T value;
  private volatile Consumer<T> onSet = set -> {};

  /**
   * Creates a parameter.
   *
   * @param atRuntime whether it can be set while the node runs
   * @param parser converts a value, or throws an error without the name, which is added
   * @param shown converts the value for replies
   */
  public Parameter(
      String name,
      T initial,
      boolean atRuntime,
      Function<Value, T> parser,
      Function<T, Value> shown) {
    this(name, initial, true, atRuntime, parser, shown);
  }

  private Parameter(
      String name,
      T initial,
      boolean atStart,
      boolean atRuntime,
      Function<Value, T> parser,
      Function<T, Value> shown) {
    this.name = name;
    this.atStart = atStart;
    this.atRuntime = atRuntime;
    this.parser = parser;
    this.shown = shown;
    this.value = initial;
  }

  public static Parameter<Boolean> flag(String name, boolean initial, boolean atRuntime) {
    return new Parameter<>(name, initial, atRuntime, Parameter::parseFlag, Value::of);
  }

  /** A value that is shown like a parameter but changed in another way. */
  public static <T> Parameter<T> shown(
      String name, T initial, Function<T, Value> shown, String changedBy) {
    return new Parameter<>(
        name,
        initial,
        false,
        false,
        given -> {
          throw new TapdbException(ErrorCode.BAD_VALUE, "is changed by " + changedBy);
        },
        shown);
  }

  /** An integer within bounds. */
  public static Parameter<Long> number(String name, long initial, long min, long max) {
    return new Parameter<>(
        name, initial, true, given -> parseNumber(given, min, max), Parameter::shortest);
  }

  /** An integer within bounds that can only be set at startup. */
  public static Parameter<Long> startNumber(String name, long initial, long min, long max) {
    return new Parameter<>(
        name, initial, false, given -> parseNumber(given, min, max), Parameter::shortest);
  }

  /** A text that can only be set at startup. */
  public static Parameter<String> startText(String name, String initial) {
    return new Parameter<>(name, initial, false, Value::string, Value::of);
  }

  /** The same for one of a few texts. */
  public static Parameter<String> startChoice(String name, String initial, String... others) {
    List<String> all = Stream.concat(Stream.of(initial), Stream.of(others)).toList();
    Function<Value, String> parser =
        given -> {
          if (!given.isString() || !all.contains(given.string())) {
            throw new TapdbException(
                ErrorCode.BAD_VALUE, "must be one of " + String.join(", ", all));
          }
          return given.string();
        };
    return new Parameter<>(name, initial, false, parser, Value::of);
  }

  /**
   * Reads a document-valued parameter, which is given as text at startup.
   *
   * @throws TapdbException without the name of the parameter if it is no document
   */
  public static Doc document(Value given) {
    if (given.isDocument()) {
      return given.doc();
    }
    if (given.isString()) {
      try {
        return Json.parse(given.string(), MAX_TEXT_BYTES);
      } catch (MalformedJson text) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE, "must be a document, not " + given + ": " + text.getMessage());
      }
    }
    throw new TapdbException(ErrorCode.BAD_VALUE, "must be a document, not " + given);
  }

  private static Value shortest(Long number) {
    return number == number.intValue() ? Value.of(number.intValue()) : Value.of(number);
  }

  /** A floating-point number within bounds. */
  public static Parameter<Double> fraction(String name, double initial, double min, double max) {
    return new Parameter<>(name, initial, true, given -> parseFraction(given, min, max), Value::of);
  }

  private static Double parseFraction(Value given, double min, double max) {
    double number;
    if (given.isNumber()) {
      number = Numbers.toDouble(given);
    } else if (given.isString() && given.string().matches("\\d{1,9}(\\.\\d{1,9})?")) {
      number = Double.parseDouble(given.string());
    } else {
      throw new TapdbException(ErrorCode.BAD_VALUE, "must be a number, not " + given);
    }
    if (!(number >= min && number <= max)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "must be from " + min + " to " + max + ", not " + number);
    }
    return number;
  }

  private static Boolean parseFlag(Value given) {
    if (given.type() == BsonTypes.BOOLEAN) {
      return given.bool();
    }
    if (given.isNumber()) {
      return Numbers.toDouble(given) != 0;
    }
    if (given.isString()) {
      switch (given.string()) {
        case "true", "1" -> {
          return true;
        }
        case "false", "0" -> {
          return false;
        }
        default -> {}
      }
    }
    throw new TapdbException(ErrorCode.BAD_VALUE, "must be true or false, not " + given);
  }

  private static Long parseNumber(Value given, long min, long max) {
    long number;
    if (given.isNumber() && Numbers.isIntegral(given)) {
      number = Numbers.toLong(given);
    } else if (given.isString() && given.string().matches("-?\\d{1,18}")) {
      number = Long.parseLong(given.string());
    } else {
      throw new TapdbException(ErrorCode.BAD_VALUE, "must be a whole number, not " + given);
    }
    if (number < min || number > max) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "must be from " + min + " to " + max + ", not " + number);
    }
    return number;
  }

  public String name() {
    return name;
  }

  public T get() {
    return value;
  }

  /** Whether it can be set at startup. */
  public boolean atStart() {
    return atStart;
  }

  /** Whether it can be set while the node runs. */
  public boolean atRuntime() {
    return atRuntime;
  }

  public Value show() {
    return shown.apply(value);
  }

  /** Sets the value; returns the previous one as it is shown. */
  public Value set(Value given) {
    Value before = show();
    put(parse(given));
    return before;
  }

  /** Sets the value directly. */
  public void put(T newValue) {
    value = newValue;
    onSet.accept(newValue);
  }

  /** Sets the listener that is called after each change. */
  public Parameter<T> onSet(Consumer<T> listener) {
    onSet = listener;
    return this;
  }

  /**
   * Checks that a value is acceptable.
   *
   * @throws TapdbException naming the parameter if it is not
   */
  public void check(Value given) {
    parse(given);
  }

  private T parse(Value given) {
    try {
      return parser.apply(given);
    } catch (TapdbException refused) {
      throw new TapdbException(
          refused.code(), "the parameter '" + name + "' " + refused.getMessage());
    }
  }
}
