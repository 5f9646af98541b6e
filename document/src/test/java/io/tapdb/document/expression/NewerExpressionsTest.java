// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static io.tapdb.document.expression.ExpressionFixture.fails;
import static io.tapdb.document.expression.ExpressionFixture.gives;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The expressions of MongoDB 8.1 to 8.3, with the answers of 8.3. */
class NewerExpressionsTest {
  @Test
  void vectorsAreComparedAndConverted() {
    gives(
        "{a: [1, 2], b: [3, 4.5], bits: BinData(9, 'EAVg')}",
        """
        {$similarityCosine: ['$a', '$b']} | 0.9922778767136675
        {$similarityCosine: [[0, 0], '$a']} | 0.0
        {$similarityDotProduct: {vectors: ['$a', '$b'], score: true}} | 6.5
        {$similarityEuclidean: {vectors: ['$a', '$b'], score: true}} | 0.23800671553691075
        {$similarityDotProduct: ['$bits', [1, 2, 4]]} | 6.0
        {$similarityCosine: ['$none', 1]} | null
        {$convert: {input: [0, 1, 1], to: {type: 5, subtype: 9}}} | BinData(9, 'EAVg')
        {$convert: {input: '$a', to: {type: 5, subtype: 9}}} | BinData(9, 'AwABAg==')
        {$convert: {input: [1.5], to: 'binData', byteOrder: 'big'}} | BinData(9, 'JwA/wAAA')
        {$toArray: {$convert: {input: '$b', to: {type: 5, subtype: 9}}}} | [3.0, 4.5]
        {$toArray: '$bits'} | [false, true, true]
        {$subtype: '$bits'} | 9
        {$sigmoid: 0} | 0.5
        """);
    fails(
        "{}",
        """
        {$similarityCosine: [[1], [1, 2]]} | 10413202
        {$similarityCosine: [[1], ['a']]} | 10413204
        {$convert: {input: [128], to: {type: 5, subtype: 9}}} | 241
        {$convert: {input: [1, 2], to: 'binData'}} | 241
        {$toArray: BinData(9, 'JwAA')} | 10506602
        {$sigmoid: [1]} | 14
        """);
  }

  @Test
  void numbersHaveBytesAndBases() {
    gives(
        "{}",
        """
        {$convert: {input: 258, to: 'binData', byteOrder: 'big'}} | BinData(0, 'AAABAg==')
        {$toInt: BinData(0, 'Af4=')} | -511
        {$toDouble: BinData(0, 'AADAPw==')} | 1.5
        {$convert: {input: '-fF', to: 'long', base: 16}} | NumberLong(-255)
        {$convert: {input: 5, to: 'string', base: 2}} | '101'
        {$convert: {input: 1.5, to: 'string', base: 10, onError: 0}} | 0
        """);
    fails(
        "{}",
        """
        {$toInt: BinData(0, 'AQID')} | 241
        {$convert: {input: '1', to: 'int', base: 3, onError: 0}} | 3501301
        {$convert: {input: 1, to: 'int', byteOrder: 'x'}} | 9130002
        """);
  }

  @Test
  void whatTookOnErrorInEarlierReleasesStillDoes() {
    gives(
        "{b: BinData(0, 'Af4='), v: BinData(9, 'AwABAg==')}",
        """
        {$convert: {input: {a: 1}, to: 'string', onError: 0}} | 0
        {$convert: {input: Timestamp(1, 2), to: 'string', onError: 0}} | 0
        {$convert: {input: '$b', to: 'int', onError: 0}} | 0
        {$convert: {input: 1, to: 'binData', onError: 0}} | 0
        {$convert: {input: [1, 2], to: 'binData', onError: 0}} | 0
        {$convert: {input: '$v', to: 'array', onError: 0}} | 0
        {$convert: {input: '[1]', to: 'array', onError: 0}} | 0
        {$convert: {input: '{}', to: 'object', onError: 0}} | 0
        {$convert: {input: '$b', to: 'int', byteOrder: 'little', onError: 0}} | -511
        {$convert: {input: [1, 2], to: {type: 5, subtype: 9}, onError: 0}} | BinData(9, 'AwABAg==')
        """);
  }

  @Test
  void jsonIsWrittenAndRead() {
    gives(
        "{d: {a: [1, 2.5, null, true], s: 'x\"\\n'}, t: Timestamp(1, 2)}",
        """
        {$convert: {input: {a: '$d.a', t: '$t'}, to: 'string', byteOrder: 'little'}} | '{"a":[1,2.5,null,true],"t":"Timestamp(1, 2)"}'
        {$eq: [{$toObject: {$convert: {input: '$d', to: 'string', byteOrder: 'little'}}}, '$d']} | true
        {$toObject: '{"a": 1, "b": 3000000000, "a": 1e2}'} | {a: 100.0, b: 3000000000}
        {$objectToArray: {$serializeEJSON: {input: 1, relaxed: false}}} | [{k: '$numberInt', v: '1'}]
        {$deserializeEJSON: {input: '$t', onError: 0}} | 0
        """);
    fails(
        "{}",
        """
        {$toArray: '[1,]'} | 241
        {$toArray: '[1] 2'} | 241
        {$toArray: '{}'} | 241
        {$toObject: '{a: 1}'} | 241
        {$deserializeEJSON: {input: {$arrayToObject: [[[{$literal: '$oid'}, 'x']]]}}} | 241
        """
            + ("{$toArray: '" + "[".repeat(5000) + "'} | 241"));
  }

  @Test
  void everyTypeComesBackFromExtendedJson() {
    gives(
        """
        {v: [1, NumberLong(2), 2.5, NaN, NumberDecimal('1.50'), 'a', null, true, new Date(1500), new Date(-1),
          ObjectId('0123456789abcdef01234567'), BinData(200, 'YQ=='), BinData(4, 'ABEiM0RVZneImaq7zN3u/w=='),
          /a/i, Timestamp(1, 2), MinKey, MaxKey, undefined, {$symbol: 's'}, {$code: 'x'}, {$code: 'x', $scope: {a: 1}},
          DBPointer('c', '0123456789abcdef01234567'), {a: {b: []}}]}
        """,
        """
        {$eq: ['$v', {$deserializeEJSON: {input: {$serializeEJSON: {input: '$v'}}}}]} | true
        {$eq: ['$v', {$deserializeEJSON: {input: {$serializeEJSON: {input: '$v', relaxed: false}}}}]} | true
        """);
  }

  @Test
  void hashesOfShortAndLongInputs() {
    gives(
        "{long: '" + "a".repeat(100) + "'}",
        """
        {$hexHash: {input: 'a', algorithm: 'md5'}} | '0CC175B9C0F1B6A831C399E269772661'
        {$hexHash: {input: BinData(5, 'YQ=='), algorithm: 'xxh64'}} | 'D24EC4F1A98C6E5B'
        {$hexHash: {input: '$long', algorithm: 'xxh64'}} | '375041E8B1DECFB3'
        {$hexHash: {input: 'Nobody inspects the spammish repetition', algorithm: 'xxh64'}} | 'FBCEA83C8A378BF1'
        {$hexHash: {input: 'abcdefghijklmnopqrstuvwxyz', algorithm: 'xxh64'}} | 'CFE1F278FA89835C'
        {$binarySize: {$hash: {input: '', algorithm: 'sha256'}}} | 32
        """);
    fails("{}", "{$hash: {input: 'a', algorithm: 'sha1'}} | 10754002");
  }

  @Test
  void loopsHaveIndexesAndArraysHaveEnds() {
    gives(
        "{a: [5, 7, 6]}",
        """
        {$map: {input: '$a', in: {$map: {input: [0], arrayIndexAs: 'j', in: ['$$IDX', '$$j']}}}} | [[[0, 0]], [[1, 0]], [[2, 0]]]
        {$filter: {input: '$a', cond: '$$IDX'}} | [7, 6]
        {$reduce: {input: '$a', initialValue: 0, as: 'e', valueAs: 'v', in: {$add: ['$$v', {$multiply: ['$$e', '$$IDX']}]}}} | 19
        {$top: {input: '$a', sortBy: -1}} | 7
        {$bottom: {input: [], sortBy: 1}} | null
        {$topN: {input: '$a', sortBy: 1, n: 9}} | [5, 6, 7]
        {$bottomN: {input: '$a', sortBy: 1, n: 2}} | [6, 7]
        """);
    fails(
        "{}",
        """
        {$map: {input: [], as: 'i', arrayIndexAs: 'i', in: 1}} | 9375801
        {$map: {input: [], arrayIndexAs: 'i', in: '$$IDX'}} | 17276
        {$topN: {input: [], n: -1}} | 721212
        """);
  }

  @Test
  void patternsSplitAndReplace() {
    gives(
        "{}",
        """
        {$split: ['a1b2', /([0-9])(x)?/]} | ['a', '1', '', 'b', '2', '', '']
        {$split: ['abbc', /b*/]} | ['', 'a', '', 'c', '']
        {$replaceOne: {input: 'abab', find: /A/i, replacement: 'x$1'}} | 'x$1bab'
        {$replaceAll: {input: 'abcab', find: /b*/, replacement: '-'}} | '-a--c-a--'
        """);
  }

  @Test
  void freshValuesDifferEachTime() {
    AtomicLong millis = new AtomicLong();
    ParseContext context =
        new ParseContext(
            Operation.UNSTOPPABLE,
            0,
            () -> Instant.ofEpochMilli(millis.incrementAndGet()),
            Seeds.random(1));
    for (String name : List.of("$createUUID", "$createObjectId", "$currentDate")) {
      Value text = Value.of(new DocWriter().put(name, Doc.EMPTY).build());
      Expression fresh = ExpressionParser.parse(text, context);
      Variables variables = new Variables(Operation.UNSTOPPABLE);
      Value first = fresh.evaluate(Doc.EMPTY, variables);
      assertThat(fresh.evaluate(Doc.EMPTY, variables).sameBytes(first)).as(name).isFalse();
      assertThat(ExpressionText.varies(text)).as(name).isTrue();
    }
  }
}
