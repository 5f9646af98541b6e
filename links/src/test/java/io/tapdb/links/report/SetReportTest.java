// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How the parts of members become a page of the set's report. */
class SetReportTest {
  private static final ReportScope ALL = new ReportScope(null, false, "", ReportScope.NO_LIMIT);
  private static final String NO_LINKS = "links: []";

  /** The member {@code a} is the primary. */
  private static Doc part(String host, String more, String... collections) {
    String rows =
        Stream.of(collections).map(name -> "{ns: '" + name + "'}").collect(Collectors.joining(","));
    return Json.parse(
        ("{host: '" + host + "', term: 1, writable: " + host.equals("a") + ", " + more)
            + (", readers: [], lost: [], collections: [" + rows + "]}"));
  }

  private static SetReport.Page page(ReportScope scope, long room, Doc... parts) {
    SetReport set = new SetReport(List.of(parts), List.of(), scope);
    return set.page(set.collections(), room);
  }

  private static List<String> names(SetReport.Page page) {
    return page.collections().stream().map(row -> row.get("ns").string()).toList();
  }

  @Test
  void aPageEndsWhereTheShortestPartDoes() {
    SetReport.Page page =
        page(
            ALL,
            1000,
            part("a", NO_LINKS, "d.1", "d.2", "d.3"),
            part("b", NO_LINKS + ", next: 'd.2'", "d.1", "d.2", "local.l"));

    assertThat(names(page)).containsExactly("d.1", "d.2");
    assertThat(page.next()).contains("d.2");
  }

  @Test
  void aPageEndsWhereItIsFullButNeverBeforeItsFirstName() {
    Doc part = part("a", NO_LINKS, "d.1", "d.2", "d.3");
    long ofAll = MemberReport.bytesOf(page(ALL, 1000, part).collections());

    assertThat(page(ALL, ofAll, part).next()).isEmpty();
    assertThat(page(ALL, ofAll - 1, part).next()).contains("d.2");
    assertThat(names(page(ALL, 0, part))).containsExactly("d.1");
  }

  @Test
  void theOriginOfALinkThatOneMemberKnowsIsLinked() {
    Doc ofLink = part("b", "links: [{origin: 'd.2', target: 'local.m'}]", "d.1", "d.2", "local.m");

    SetReport.Page page =
        page(
            new ReportScope(null, true, "", ReportScope.NO_LIMIT),
            1000,
            part("a", NO_LINKS),
            ofLink);

    assertThat(names(page)).containsExactly("d.2", "local.m");
    assertThat(page.collections().getFirst().get("writer").string()).isEqualTo("a");
  }
}
