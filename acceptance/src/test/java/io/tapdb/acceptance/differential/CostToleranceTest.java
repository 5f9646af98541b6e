// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.FieldPath;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Goal: each tolerance excuses its own case, and not the same case beyond its bound. */
class CostToleranceTest {
  /**
   * Each case has two lines. The first has a part of the quote, a request and an index. The second
   * has MongoDB's cost, one of TapDB that is excused, and one that is not. A cost is its keys, its
   * documents, "sort" or "-", and its plan.
   */
  private static final String CASES =
      """
      null from a missing | {distinct: 'c', key: 'a'} | {key: {a: 1}}
        900 0 - IXSCAN { a: 1 } | 900 500 - IXSCAN {"a": 1} | 900 900 - IXSCAN {"a": 1}
      partial index for null | {count: 'c'} | {key: {a: 1}, partialFilterExpression: {c: null}}
        900 0 - IXSCAN { a: 1 } | 900 900 - IXSCAN {"a": 1} | 950 950 - IXSCAN {"a": 1}
      serves no pattern | {count: 'c', query: {a: /^x/}} | {key: {a: 1}, collation: {}}
        10 10 - IXSCAN { a: 1 } | 0 1000 - COLLSCAN | 0 2001 - COLLSCAN
      Nor does it cover | {find: 'c', projection: {total: 1}} | {key: {total: 1}, collation: {}}
        900 0 - IXSCAN { total: 1 } | 900 900 - IXSCAN {"total": 1} | 950 950 - IXSCAN {"total": 1}
      gives an order only | {find: 'c', filter: {$expr: {$or: [{$eq: ['$b', 1]}]}}} | {key: {a: 1, b: 1}}
        9 9 - IXSCAN { a: 1, b: 1 }, IXSCAN { a: 1, b: 1 } | 900 900 sort IXSCAN {"a": 1, "b": 1} | 1900 900 sort IXSCAN {"a": 1, "b": 1}
      keep a cached plan | {find: 'c', filter: {$or: [{a: 1}]}} | {key: {a: 1}, partialFilterExpression: {a: 1}}
        9 9 - IXSCAN { a: 1 } | 0 1000 - COLLSCAN | 0 1101 - COLLSCAN
      comes first is luck | {find: 'c', filter: {$or: [{a: 1}]}, limit: 1} | {key: {a: 1}}
        1 1 - IXSCAN { a: 1 } | 900 900 - IXSCAN {"a": 1} | 1001 1001 - IXSCAN {"a": 1}
      luck too | {find: 'c', limit: 1} | {key: {a: 1}}
        1 1 - IXSCAN { b: 1 } | 900 900 - IXSCAN {"a": 1} | 1000 1000 - IXSCAN {"a": 1}
      in 64 bits | {count: 'c'} | {key: {'$**': 1}}
        9 0 - IXSCAN { $_path: 1, SHARED: 1 } | 900 900 - IXSCAN | 1900 900 - IXSCAN
      A join uses a partial | {aggregate: 'c', pipeline: [{$lookup: {}}]} | {key: {a: 1}}
        0 500 - COLLSCAN | 900 1400 - COLLSCAN | 1001 1500 - COLLSCAN
      serves only the sort | {aggregate: 'c', pipeline: [{$lookup: {}}]} | {key: {a: 1}}
        999 999 - IXSCAN { a: 1 } | 900 1900 sort COLLSCAN | 900 9900 sort COLLSCAN
      behind `$unwind` | {aggregate: 'c', pipeline: [{$unwind: '$b'}, {$limit: 9}]} | {key: {a: 1}}
        500 500 - IXSCAN { a: 1 } | 700 700 sort IXSCAN | 1200 1200 sort IXSCAN
      trusted plan | {aggregate: 'c', pipeline: [{$lookup: {}}]} | {key: {a: 1}}
        50 50 - IXSCAN { a: 1 } | 500 500 - IXSCAN | 501 500 - IXSCAN
      documents in an array | {find: 'c', sort: {'items.a': 1}} | {key: {'items.a': 1}, sparse: true}
        9 9 - IXSCAN { items.a: 1 } | 0 1000 sort COLLSCAN | 0 2001 sort COLLSCAN
      `$lte` also matches | {count: 'c', query: {$expr: {$lte: ['$total', 1]}}} | {key: {'$**': 1}}
        9 9 - IXSCAN { $_path: 1, total: 1 } | 0 1000 - COLLSCAN | 0 2001 - COLLSCAN
      uses no sparse index | {count: 'c', query: {a: {$gt: {$minKey: 1}}}} | {key: {a: 1}, sparse: true}
        9 9 - IXSCAN { a: 1 } | 0 1000 - COLLSCAN | 0 2001 - COLLSCAN
      have the same key | {distinct: 'c', key: 'a'} | {key: {a: 'hashed'}}
        9 9 - DISTINCT_SCAN { a: "hashed" } | 0 1000 - COLLSCAN | 0 2001 - COLLSCAN
      """;

  /**
   * Servers with 1,000 documents, of which 500 match any count. Without its limit a request reads
   * all of them, and without a cache MongoDB reads half.
   */
  private record Probed(
      Cost tapdb, List<BsonDocument> indexes, long earlier, boolean isCostlyAfresh)
      implements CostTolerance.Probe {
    @Override
    public long count(BsonDocument count) {
      return 500;
    }

    @Override
    public long documents() {
      return 1000;
    }

    @Override
    public long costliestOfShape() {
      return earlier;
    }

    @Override
    public Cost costOnNode(BsonDocument request) {
      return new Cost(1000, 1000, false, tapdb.plan());
    }

    @Override
    public Cost costOnMongodWithoutCache(BsonDocument request) {
      return new Cost(0, 500, false, "COLLSCAN");
    }

    @Override
    public boolean costsTooMuch(BsonDocument request) {
      return tapdb.keys() > documents();
    }

    @Override
    public boolean costsTooMuchWithoutCache(BsonDocument request) {
      return isCostlyAfresh;
    }
  }

  static List<String> quotes() {
    return CostTolerance.ALL.stream().map(CostTolerance::quote).toList();
  }

  /** A path for which a wildcard index notes arrays in the same bit as for {@code tags}. */
  private static String sharedPath() {
    return IntStream.range(0, 10_000)
        .mapToObj(i -> "f" + i)
        .filter(path -> CostTolerance.shareBit(FieldPath.of(path), FieldPath.of("tags")))
        .findFirst()
        .orElseThrow();
  }

  private static Cost cost(String text) {
    String[] parts = text.strip().replace("SHARED", sharedPath()).split(" ", 4);
    return new Cost(
        Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2].equals("sort"), parts[3]);
  }

  @ParameterizedTest
  @MethodSource("quotes")
  void aToleranceHasABound(String quote) {
    String[] cells =
        CASES
            .replace("\n  ", " | ")
            .lines()
            .map(line -> line.split(" \\| ", -1))
            .filter(each -> quote.contains(each[0]))
            .findFirst()
            .orElseThrow();
    Predicate<String> excuses =
        text -> {
          Probed servers = new Probed(cost(text), List.of(BsonDocument.parse(cells[2])), 0, false);
          Query query = new Query(BsonDocument.parse(cells[1]));
          assertThat(servers.tapdb.excessOver(cost(cells[3]))).as(text).isPresent();
          return CostTolerance.ALL
              .get(quotes().indexOf(quote))
              .test()
              .test(new CostTolerance.Excess(query, cost(cells[3]), servers.tapdb, servers));
        };
    assertThat(excuses).accepts(cells[4]).rejects(cells[5]);
  }

  @ParameterizedTest
  @CsvSource({
    "300, 2000, false, true",
    "300, 2001, false, false",
    "300, 2000, true, false",
    "0, 300, false, false"
  })
  void aCachedPlanMayDoFiveTimesWhatEarlierRequestsDidIfATrialDoesBetter(
      long earlier, long keys, boolean isCostlyAfresh, boolean may) {
    Cost tapdb = new Cost(keys, 0, false, "IXSCAN");
    CostTolerance.Excess excess =
        new CostTolerance.Excess(
            new Query(BsonDocument.parse("{count: 'c'}")),
            new Cost(10, 0, false, "IXSCAN"),
            tapdb,
            new Probed(tapdb, List.of(), earlier, isCostlyAfresh));
    assertThat(CostTolerance.covering(excess).isPresent()).isEqualTo(may);
  }
}
