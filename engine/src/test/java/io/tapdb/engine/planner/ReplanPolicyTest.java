// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** When rivals are tried, as tables of cases. */
class ReplanPolicyTest {
  /** Each look is given by its waste, and shown by its action, its keys and the state after it. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                           | state   | plans | usual or examined | looks | actions
          a proven plan is left alone      | PROVEN  | 2     | 0     | 1000000        | NOTHING 0 PROVEN
          a little waste is not worth it   | TRUSTED | 2     | 0     | 32 33          | NOTHING 0 TRUSTED, CHALLENGE 33 DOUBTED
          more plans need more of it       | TRUSTED | 12    | 0     | 192 193        | NOTHING 0 TRUSTED, CHALLENGE 193 DOUBTED
          four times the usual is allowed  | TRUSTED | 2     | 50    | 200 201        | NOTHING 0 TRUSTED, CHALLENGE 201 DOUBTED
          challenges grow by half          | TRUSTED | 2     | 0     | 100 150 151    | CHALLENGE 100 DOUBTED, NOTHING 0 DOUBTED, CHALLENGE 151 DOUBTED
          usual waste gets probes          | TRUSTED | 2     | 9000  | 384 480 1920 2400 | NOTHING 0 TRUSTED, PROBE 20 TRUSTED, NOTHING 0 TRUSTED, PROBE 100 TRUSTED
          rivals share a probe             | TRUSTED | 5     | 9000  | 1536 1920      | NOTHING 0 TRUSTED, PROBE 20 TRUSTED
          an audit gives each rival half   | AUDITED | 3     | 9000  | 48 50 100 102  | NOTHING 0 AUDITED, AUDIT 25 AUDITED, NOTHING 0 AUDITED, AUDIT 51 AUDITED
          an audit tolerates no more       | AUDITED | 2     | 50    | 200 201        | AUDIT 100 AUDITED, CHALLENGE 201 DOUBTED
          a guess first outlasts its trial | DOUBTED | 2     | 16000 | 16000 16001    | NOTHING 0 DOUBTED, CHALLENGE 16001 DOUBTED
          """)
  void aLookDecides(ArgumentsAccessor row) {
    int plans = row.getInteger(2);
    ReplanPolicy policy =
        switch (row.get(1, ReplanPolicy.State.class)) {
          case PROVEN -> ReplanPolicy.proven(plans);
          case TRUSTED -> ReplanPolicy.cached(plans, row.getLong(3), 0);
          case AUDITED -> ReplanPolicy.cached(plans, row.getLong(3), 16L * (plans - 1) - 1);
          case DOUBTED -> ReplanPolicy.doubted(plans, row.getLong(3));
        };
    List<String> actions = new ArrayList<>();
    for (String waste : row.getString(4).split(" ", -1)) {
      ReplanPolicy.Look look = policy.at(Long.parseLong(waste));
      policy = look.next();
      actions.add(look.action() + " " + look.keys() + " " + policy.state());
    }
    assertThat(String.join(", ", actions)).isEqualTo(row.getString(5));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                             | usual | waste   | verdict  | usual after
          a cheap run takes nothing back     | 5000  | 10      | UPHELD   | 5000
          an upheld plan raises it           | 100   | 150     | UPHELD   | 150
          one huge export only doubles it    | 100   | 9000000 | UPHELD   | 200
          also from nothing                  | 0     | 9000000 | UPHELD   | 16
          an export by another plan does not | 100   | 9000000 | BEATEN   | 100
          a better plan lowers it at once    | 5000  | 10      | BEATEN   | 10
          but not one that a probe finds     | 5000  | 10      | BYPASSED | 5000
          """)
  void aShapeLearns(String name, long usual, long waste, ReplanPolicy.Verdict verdict, long after) {
    assertThat(ReplanPolicy.usualAfter(2, usual, waste, verdict)).as(name).isEqualTo(after);
  }

  @ParameterizedTest
  @CsvSource({"2, 383, 0", "2, 384, 16", "2, 2400, 100", "5, 2400, 25", "2, 9000000, 1365"})
  void theRivalsOfACachedScanShareASmallPartOfIt(int plans, long documents, long keys) {
    assertThat(ReplanPolicy.keysBeforeScan(plans, documents)).isEqualTo(keys);
  }

  /** Whatever the period of a client's requests, the audits meet each of them. */
  @ParameterizedTest
  @CsvSource({"2", "3", "12"})
  void oneRunInSixteenForEachRivalIsAudited(int plans) {
    long block = 16L * (plans - 1);
    List<Long> audited =
        LongStream.range(0, 1000 * block)
            .filter(run -> ReplanPolicy.cached(plans, 0, run).state() == ReplanPolicy.State.AUDITED)
            .boxed()
            .toList();
    assertThat(audited.stream().map(run -> run / block))
        .containsExactlyElementsOf(LongStream.range(0, 1000).boxed().toList());
    for (int each = 2; each <= 40; each++) {
      int period = each;
      assertThat(audited.stream().map(run -> run % period).distinct()).hasSize(period);
    }
  }

  /** A key of the running plan may cost half more than it counts as work. */
  @ParameterizedTest
  @CsvSource({"2", "5", "65"})
  void allProbesTogetherAddLessThanATenth(int plans) {
    ReplanPolicy policy = ReplanPolicy.cached(plans, 1L << 40, 0);
    long probed = 0;
    for (long waste = 0; waste < 1L << 32; waste += policy.keysUntilLook(waste, waste) + 1) {
      ReplanPolicy.Look look = policy.at(waste);
      policy = look.next();
      probed += (plans - 1) * look.keys();
      assertThat(15 * probed).isLessThanOrEqualTo(waste);
    }
    assertThat(probed).isPositive();
  }
}
