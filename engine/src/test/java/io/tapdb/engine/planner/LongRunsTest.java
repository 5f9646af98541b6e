// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No plan sticks: a long run of one shape, with its planning, needs a small multiple of the work of
 * the best index for each request. The shape asks for a tenant's orders in a period.
 */
class LongRunsTest {
  private static final int ORDERS = 4000;
  private static final int RUNS = 400;

  private final TestEngine engine = new TestEngine();
  private final SplittableRandom random = new SplittableRandom(1);

  /** The keys and documents that the better index has for each request so far. */
  private long least;

  /** Tenants 0 to 3 have 500 orders, 4 to 8 have 300, and 9 to 58 have 10. */
  @BeforeEach
  void fill() {
    engine.insert(
        IntStream.range(0, ORDERS)
            .mapToObj(
                at -> {
                  int place = at * 1237 % ORDERS;
                  int tenant =
                      place < 2000 ? place % 4 : place < 3500 ? 4 + place % 5 : 9 + place % 50;
                  return new DocWriter().put("tenant", tenant).put("at", at).put("x", at).build();
                })
            .toList());
    Stream.of("tenant", "at").forEach(key -> engine.createIndex("{key: {" + key + ": 1}}"));
  }

  /** The period moves, so that few requests are an exception that has been learnt. */
  private FindRequest request(char kind) {
    return switch (kind) {
      case 'W' -> request(random.nextInt(4), ORDERS / 2);
      case 's' -> request(random.nextInt(4), 20);
      case 'm' -> request(4 + random.nextInt(5), 20);
      case 't' -> request(9 + random.nextInt(50), ORDERS / 2);
      case 'e' -> request(random.nextInt(4), 400 + random.nextInt(200));
      case 'x' -> request(random.nextInt(4), 2);
      default -> throw new IllegalArgumentException("no kind of request: " + kind);
    };
  }

  private FindRequest request(int tenant, int period) {
    least += 2L * Math.min(period, tenant < 4 ? 500 : tenant < 9 ? 300 : 10);
    int from = random.nextInt(ORDERS - period);
    String at = "{$gte: " + from + ", $lt: " + (from + period) + "}";
    return TestEngine.query("{tenant: " + tenant + ", at: " + at + ", x: {$mod: [10, 0]}}");
  }

  private long work(FindRequest request) {
    ExaminedWork work = new ExaminedWork();
    work.find(engine, request);
    return work.keys + work.documents + work.tried;
  }

  /**
   * W is a wide period of a large tenant, s and x a short and a shorter one, and e one for which
   * both indexes are about equal. m is a short period of a medium tenant, and t a wide one of a
   * tiny tenant.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                               | first                            | then                 | in order | factor
          a few wide ones early                | ssssssssssssWsssssssWsssssssWssW | s                    | true     | 1.5
          wide ones teach the shape            | WWWWWWWW                         | s                    | true     | 3
          one in twenty is wide                | s                                | sssssssssssssssssssW | false    | 4
          one in five is wide                  | s                                | ssssW                | false    | 4
          the largest vouch for smaller ones   | WWWWWWWW                         | mmmmmmmmmmmmmmmW     | true     | 4
          both plans are needed in turn        | WWWWWWWW                         | st                   | true     | 8
          a few short ones among wide ones     | W                                | WWWWWWWWWx           | false    | 1.5
          a plan that is always right          | W                                | W                    | true     | 1.1
          two plans that are about equal       | e                                | e                    | true     | 1.2
          """)
  void aRunCostsAFewTimesItsBestPlans(
      String name, String first, String then, boolean inOrder, double factor) {
    first.chars().forEach(kind -> work(request((char) kind)));
    long total = 0;
    least = 0;
    for (int run = 0; run < RUNS; run++) {
      int place = inOrder ? run % then.length() : random.nextInt(then.length());
      total += work(request(then.charAt(place)));
    }
    assertThat((double) total / least).as(name).isLessThan(factor);
  }
}
