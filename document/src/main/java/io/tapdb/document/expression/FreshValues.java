// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.ObjectIds;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The operators without arguments that give a new value each time, by chance or by the clock. */
record FreshValues(Function<Variables, Value> source) implements Expression {
  static void register(OperatorRegistry registry) {
    registry.special(
        "$rand",
        (argument, parser) -> {
          checkEmpty("$rand", argument, QueryErrorCode.RAND_WITH_ARGUMENTS);
          RandomGenerator random = parser.context().random();
          return new FreshValues(variables -> Value.of(variables.randomOr(random).nextDouble()));
        });
    registry.special(
        "$createUUID",
        (argument, parser) -> {
          checkEmpty("$createUUID", argument, AnyErrorCode.of(10081901));
          RandomGenerator random = parser.context().random();
          return new FreshValues(variables -> binary(Uuids.random(variables.randomOr(random))));
        });
    registry.special(
        "$currentDate",
        (argument, parser) -> {
          checkEmpty("$currentDate", argument, AnyErrorCode.of(9428201));
          InstantSource clock = parser.context().clock();
          return new FreshValues(variables -> Value.date(clock.millis()));
        });
    registry.special("$createObjectId", FreshValues::objectIds);
  }

  private static Expression objectIds(Value argument, ExpressionParser parser) {
    if (!argument.isDocument() || !argument.doc().isEmpty()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "the argument of $createObjectId must be {}; to convert a value, use $toObjectId");
    }
    ObjectIds ids = new ObjectIds(parser.context().clock(), parser.context().random());
    return new FreshValues(variables -> Value.of(ids.get()));
  }

  private static void checkEmpty(String name, Value argument, AnyErrorCode ifNotEmpty) {
    if (!argument.isDocument() && !argument.isArray()) {
      throw new TapdbException(AnyErrorCode.of(10065), "the argument of " + name + " must be {}");
    }
    if (!argument.doc().isEmpty()) {
      throw new TapdbException(ifNotEmpty, name + " does not currently accept arguments");
    }
  }

  private static Value binary(UUID uuid) {
    ByteBuffer data = ByteBuffer.allocate(2 * Long.BYTES);
    data.putLong(uuid.getMostSignificantBits()).putLong(uuid.getLeastSignificantBits());
    return Value.binary(BinaryFormat.UUID_SUBTYPE, data.array());
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    return source.apply(variables);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    // reads no field
  }
}
