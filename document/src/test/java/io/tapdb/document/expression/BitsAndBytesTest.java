// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.expression.ExpressionFixture.evaluate;
import static io.tapdb.document.expression.ExpressionFixture.fails;
import static io.tapdb.document.expression.ExpressionFixture.gives;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Bits, parts of timestamps, sizes, hashes, and conversions of binary data. */
class BitsAndBytesTest {
  private static final String DOCUMENT =
      "{b: BinData(0, '+/8='), u: BinData(4, 'ABEiM0RVZneImaq7zN3u/w=='), f: 'hex'}";

  @Test
  void bitsTimestampsAndSizes() {
    gives(
        "{a: 12}",
        """
        {$bitAnd: ["$a", 10]} | 8
        {$bitOr: ["$a", NumberLong(10)]} | NumberLong(14)
        {$bitXor: ["$a", 10, -1]} | -7
        {$bitAnd: []} | -1
        {$bitOr: []} | 0
        {$bitXor: [1, "$none", "x"]} | null
        {$bitNot: "$a"} | -13
        {$bitNot: NumberLong(0)} | NumberLong(-1)
        {$bitNot: null} | null
        {$tsSecond: Timestamp(5, 6)} | NumberLong(5)
        {$tsIncrement: Timestamp(5, 6)} | NumberLong(6)
        {$tsSecond: Timestamp(-1, -2)} | NumberLong(4294967295)
        {$tsIncrement: Timestamp(-1, -2)} | NumberLong(4294967294)
        {$tsSecond: "$none"} | null
        {$binarySize: "é€"} | 5
        {$binarySize: BinData(0, "+/8=")} | 2
        {$binarySize: null} | null
        {$bsonSize: "$$ROOT"} | 12
        {$bsonSize: {}} | 5
        {$bsonSize: "$none"} | null
        """);
    fails(
        "{}",
        """
        {$bitAnd: [1, 1.0]} | 14
        {$bitOr: ["x", null]} | 14
        {$bitNot: 1.0} | 14
        {$bitNot: true} | 28765
        {$bitNot: [1, 2]} | 16020
        {$tsSecond: "$$NOW"} | 5687301
        {$tsIncrement: 1} | 5687302
        {$binarySize: 1} | 51276
        {$bsonSize: [[]]} | 31393
        """);
  }

  @Test
  void bitsAddUpAsNumbersDo() {
    Seeds.forEach(
        100,
        random -> {
          Doc numbers =
              new DocWriter().put("a", random.nextInt()).put("b", random.nextLong() >> 2).build();
          long sum = numbers.get("a").int32() + numbers.get("b").int64();
          long both = evaluate("{$bitAnd: ['$a', '$b']}", numbers).int64();
          assertThat(evaluate("{$bitOr: ['$a', '$b']}", numbers).int64()).isEqualTo(sum - both);
          assertThat(evaluate("{$bitXor: ['$a', '$b']}", numbers).int64())
              .isEqualTo(sum - 2 * both);
        });
  }

  @Test
  void hashesAreThoseOfMongoDb() {
    gives(
        "{}",
        """
        {$toHashedIndexKey: 42} | -944302157085130861
        {$toHashedIndexKey: 42.9} | -944302157085130861
        {$toHashedIndexKey: NumberDecimal("42.0")} | -944302157085130861
        {$toHashedIndexKey: NaN} | 4854801880128277513
        {$toHashedIndexKey: Infinity} | 921523596458303250
        {$toHashedIndexKey: 9223372036854775808.0} | 4532067210535695462
        {$toHashedIndexKey: "abc"} | 8478485326885698097
        {$toHashedIndexKey: {a: "abc", b: 123}} | 4771603801758380216
        {$toHashedIndexKey: []} | 8849948234993459283
        {$toHashedIndexKey: {$code: "func f() { return 1; }", $scope: {c: true}}} | 501342939894575968
        {$eq: [{$toHashedIndexKey: "$none"}, {$toHashedIndexKey: null}]} | true
        """);
  }

  @Test
  void binaryDataIsConverted() {
    gives(
        DOCUMENT,
        """
        {$toUUID: "00112233-4455-6677-8899-AAbbccddeeff"} | BinData(4, "ABEiM0RVZneImaq7zN3u/w==")
        {$toString: {$toUUID: "$u"}} | "00112233-4455-6677-8899-aabbccddeeff"
        {$toUUID: null} | null
        {$toString: "$b"} | "+/8="
        {$convert: {input: "$b", to: "string", format: "base64url"}} | "-_8"
        {$convert: {input: "$b", to: {type: 2}, format: "$f"}} | "FBFF"
        {$convert: {input: "$b", to: "string", format: "utf8", onError: 0}} | 0
        {$convert: {input: BinData(0, "w6k="), to: "string", format: "utf8"}} | "é"
        {$convert: {input: "é", to: "binData", format: "utf8"}} | BinData(0, "w6k=")
        {$convert: {input: "fbFF", to: {type: 5, subtype: 5}, format: "$f"}} | BinData(5, "+/8=")
        {$convert: {input: "$u", to: "binData"}} | BinData(4, "ABEiM0RVZneImaq7zN3u/w==")
        """);
    fails(
        DOCUMENT,
        """
        {$toUUID: "1-2-3-4-5"} | 241
        {$toUUID: "$b"} | 241
        {$toUUID: 1} | 241
        {$convert: {input: "$b", to: "string", format: {$toInt: {}}, onError: 0}} | 241
        {$convert: {input: "$b", to: "string", format: "uuid"}} | 241
        {$convert: {input: "+/8", to: 5, format: "base64"}} | 241
        {$convert: {input: "+/8=", to: 5, format: "base64url"}} | 241
        {$convert: {input: "f", to: 5, format: "hex"}} | 241
        {$convert: {input: "", to: 5, format: "auto"}} | 241
        {$convert: {input: "ff", to: {type: 5, subtype: 4}, format: "hex"}} | 241
        {$convert: {input: "ff", to: {type: 5, subtype: 2}, format: "hex"}} | 241
        {$convert: {input: "$b", to: {type: 5, subtype: 0.5}}} | 4341106
        {$convert: {input: "$b", to: {type: 5, subtype: 127}, onError: 0}} | 4341107
        {$convert: {input: "$b", to: {type: 5, subtype: "0"}}} | 4341108
        {$convert: {input: "$b", to: "string", format: 1}} | 4341114
        {$convert: {input: "$b", to: "string", onError: 0}} | 4341115
        {$convert: {input: "$b", to: "string", format: "HEX"}} | 4341125
        """);
  }

  @Test
  void binaryDataReturnsFromItsStrings() {
    Seeds.forEach(
        100,
        random -> {
          byte[] data = new byte[random.nextInt(40)];
          random.nextBytes(data);
          for (String format : List.of("hex", "base64", "base64url")) {
            Value back =
                evaluate(
                    "{$convert: {to: {type: 5, subtype: 200}, format: '$f',"
                        + " input: {$convert: {input: '$b', to: 'string', format: '$f'}}}}",
                    new DocWriter().put("b", Value.binary(0, data)).put("f", format).build());
            assertThat(back.sameBytes(Value.binary(200, data))).as(format).isTrue();
          }
        });
  }

  @Test
  void stringsOfBinaryDataHaveTheLimitOfAllValues() {
    Doc huge = new DocWriter().put("b", Value.binary(0, new byte[33 << 20])).build();
    failsWith(146, "hex", () -> evaluate("{$convert: {input: '$b', to: 2, format: 'hex'}}", huge));
  }
}
