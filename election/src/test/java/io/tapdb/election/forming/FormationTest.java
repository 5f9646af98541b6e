// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.forming;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.config.ConfigRules;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.InitiateRules;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.NodeReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: a set is founded by one node, and only on surveys that rule out any other set. */
class FormationTest {
  private static final MemberList LISTED = MemberList.parse("c, a, b");

  /** A letter for each listed host: free, restarted and free, with data, bound, or silent. */
  private static Survey survey(String kinds) {
    Map<HostPort, NodeReport> reports = new HashMap<>();
    Map<HostPort, String> silent = new HashMap<>();
    for (int i = 0; i < kinds.length(); i++) {
      char kind = kinds.charAt(i);
      if (kind == '-') {
        silent.put(LISTED.hosts().get(i), "timed out");
      } else {
        NodeReport report =
            new NodeReport(
                new ObjectId(kind == 'r' ? 1 : 0, i),
                "rs0",
                LISTED,
                kind == 'b' ? NodeReport.Stage.BOUND : NodeReport.Stage.FREE,
                kind == 'd',
                0,
                Optional.empty());
        reports.put(LISTED.hosts().get(i), NodeReport.parse(report.toBson()));
      }
    }
    return new Survey(reports, silent);
  }

  @ParameterizedTest
  @CsvSource({
    "fff,fff,a",
    "ffd,ffd,b",
    "dfd,dfd,''",
    "'',fff,''",
    "ff-,ff-,''",
    "ff-,fff,''",
    "ffb,ffb,''",
    "ffb,fff,''",
    "fff,ffr,''"
  })
  void whoFounds(String earlier, String later, String founder) {
    List<HostPort> founders =
        survey(later)
            .hosts(
                own -> Formation.next(own, survey(earlier), survey(later)) instanceof Move.Found);

    assertThat(founders.stream().map(HostPort::host).collect(Collectors.joining()))
        .isEqualTo(founder);
  }

  @Test
  void anyFounderOfALargeSetVotesAmongSeven() {
    MemberList nine = MemberList.parse("a,b,c,d,e,f,g,h,i");
    for (HostPort founder : nine.hosts()) {
      SetConfig config = nine.firstConfig("rs0", founder);

      assertThat(new InitiateRules(new ConfigRules(false), "rs0", founder::equals).check(config))
          .isEmpty();
      assertThat(config.voterCount()).isEqualTo(7);
    }
  }
}
