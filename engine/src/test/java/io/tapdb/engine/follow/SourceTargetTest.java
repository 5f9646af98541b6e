// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a collection with sources does with their documents. */
class SourceTargetTest {
  private final TestEngine target = TestLink.engine();
  private TestLink orders;
  private TestLink returns;

  private void create(String options) {
    target.create(options);
    orders = source(0);
    returns = source(1);
  }

  private TestLink source(int number) {
    TestEngine origin = TestLink.engine();
    origin.create("{}");
    TestLink link = new TestLink(origin, target, TestLink.declared(target, number));
    link.catchUp();
    return link;
  }

  private void assertHolds(String... documents) {
    assertThat(target.find("{}"))
        .isEqualTo(Stream.of(documents).map(each -> Json.parse(each).toString()).toList());
    assertThat(target.problems()).isEmpty();
  }

  @Test
  void getsInsertsAndUpdatesButNoDeletesNextToUsersWrites() {
    create("{sources: ['o.orders', 'o.returns']}");
    orders.origin.insert("{_id: 1}", "{_id: 2}");
    orders.origin.update("{_id: 1}", "{$set: {a: 1}}", false, false);
    orders.origin.delete("{_id: 2}", false);
    returns.origin.insert("{_id: 3}");
    target.insert("{_id: 0}");
    orders.catchUp();
    returns.catchUp();
    target.crash(target.log.size());
    assertHolds("{_id: 0}", "{_id: 1, a: 1}", "{_id: 2}", "{_id: 3}");

    target.delete("{_id: 1}", false);
    orders.origin.update("{_id: 1}", "{$set: {a: 2}}", false, false);
    orders.catchUp();
    assertHolds("{_id: 0}", "{_id: 2}", "{_id: 3}");
  }

  @Test
  void idOfAnotherWriterStopsTheLinkUntilItMayReplace() {
    create("{sources: ['o.orders', 'o.returns']}");
    orders.origin.insert("{_id: 1, m: 'order'}");
    returns.origin.insert("{_id: 1.0, m: 'return'}");
    orders.catchUp();

    assertThat(returns.run().failure().reason())
        .contains("_id: 1.0", "ids: \"tag\"", "replace: true");
    LinkPosition stoppedAt = returns.row().position();
    target.modify(
        "{sources: ['o.orders', {from: 'o.returns', replace: true}]}", Operation.UNSTOPPABLE);
    returns.link = TestLink.declared(target, 1);
    assertThat(returns.row().position()).isEqualTo(stoppedAt);
    returns.catchUp();
    assertHolds("{_id: 1, m: 'return'}");
  }

  @Test
  void replacementWithAnEqualIdIsOneWriteThatCanFailAsAWhole() {
    create("{sources: ['o.orders', {from: 'o.returns', replace: true}], validator: {bad: null}}");
    orders.origin.insert("{_id: 1}", "{_id: 2}");
    orders.catchUp();
    returns.origin.insert("{_id: 1.0, bad: true}", "{_id: 2.0, a: 1}");
    returns.skip();
    returns.origin.insert("{_id: 3}");
    returns.origin.delete("{_id: 3}", false);
    returns.origin.insert("{_id: 3.0, a: 1}");
    returns.origin.delete("{_id: 1}", false);
    returns.catchUp();
    returns.edit(LinkRow::comparingAgain);
    returns.catchUp();
    target.crash(target.log.size());

    assertHolds("{_id: 1}", "{_id: 2, a: 1}", "{_id: 3, a: 1}");
    assertThat(TestLink.records(target).keySet()).containsExactly(1L, 2L, 3L);
    assertThat(returns.row().counts().differed()).isZero();
  }

  @Test
  void neitherUpdateNorComparisonOverwritesWhatAUserHasPutInItsPlace() {
    create("{sources: ['o.orders', 'o.returns']}");
    orders.origin.insert("{_id: 1}");
    orders.catchUp();
    target.delete("{_id: 1}", false);
    target.insert("{_id: 1, m: 'user'}");
    orders.origin.update("{_id: 1}", "{$set: {a: 1}}", false, false);
    assertThat(orders.run().status()).isEqualTo(TaskOutcome.Status.FAILED);
    orders.edit(LinkRow::comparingAgain);
    assertThat(orders.run().status()).isEqualTo(TaskOutcome.Status.FAILED);
    orders.skip();
    orders.catchUp();

    assertHolds("{_id: 1, m: 'user'}");
  }

  @Test
  void takesOverEqualDocumentsThatWereThereUnlessTheyAreOfAnotherSource() {
    create("{sources: ['o.orders', 'o.returns']}");
    target.insert("{_id: 1}");
    returns.origin.insert("{_id: 2}");
    returns.catchUp();
    orders.origin.insert("{_id: 1}", "{_id: 2}");
    orders.edit(row -> null);
    orders.catchUp();
    orders.origin.update("{}", "{$set: {a: 1}}", true, false);

    assertThat(orders.run().failure().id().int32()).isEqualTo(2);
    assertHolds("{_id: 1, a: 1}", "{_id: 2}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'o.orders'", "{from: 'o.orders', ids: 'tag'}"})
  void sourceThatHasLostItsRowUpdatesItsOwnDocuments(String source) {
    create("{sources: [" + source + ", 'o.returns']}");
    orders.origin.insert("{_id: 1}", "{_id: 2}");
    orders.catchUp();
    orders.edit(row -> null);
    orders.origin.update("{_id: 1}", "{$set: {a: 1}}", false, false);
    target.update("{}", "{$set: {edited: true}}", true, false);
    orders.catchUp();

    assertThat(target.find("{edited: null}")).hasSize(2);
    assertThat(target.find("{a: 1}")).hasSize(1);
  }

  /** Without the row nothing tells such a document from one that a user has always owned. */
  @Test
  void sourceThatHasLostItsRowAdoptsOnlyWhatIsStillEqual() {
    create("{sources: ['o.orders', 'o.returns']}");
    target.insert("{_id: 1}", "{_id: 2}");
    orders.origin.insert("{_id: 1}", "{_id: 2}");
    orders.edit(row -> null);
    orders.catchUp();
    target.update("{_id: 2}", "{$set: {edited: true}}", false, false);
    orders.edit(row -> null);

    assertThat(orders.run().failure().id().int32()).isEqualTo(2);
    assertHolds("{_id: 1}", "{_id: 2, edited: true}");

    target.delete("{_id: 2}", false);
    orders.catchUp();
    orders.origin.update("{}", "{$set: {a: 1}}", true, false);
    orders.catchUp();
    assertHolds("{_id: 1, a: 1}", "{_id: 2, a: 1}");
  }

  @Test
  void insertMayComeAgainAfterAComparisonWithAMemberThatLags() {
    create("{sources: ['o.orders', 'o.returns']}");
    LinkPosition earlier = orders.row().position();
    orders.origin.insert("{_id: 1}");
    orders.origin.update("{_id: 1}", "{$set: {a: 1}}", false, false);
    orders.catchUp();
    orders.edit(row -> row.withPosition(earlier));
    orders.catchUp();

    assertHolds("{_id: 1, a: 1}");
  }

  @Test
  void idThatTheOriginUsesAgainOverwritesNothing() {
    create("{sources: ['o.orders', 'o.returns']}");
    orders.origin.insert("{_id: 1}");
    returns.origin.insert("{_id: 2}");
    orders.catchUp();
    returns.catchUp();
    orders.origin.delete("{_id: 1}", false);
    orders.origin.insert("{_id: 1, again: true}");
    returns.origin.drop();
    returns.origin.insert("{_id: 2, again: true}");
    returns.edit(row -> row.following(TestLink.uuid(returns.origin)));

    assertThat(orders.run().status()).isEqualTo(TaskOutcome.Status.FAILED);
    assertThat(returns.run().status()).isEqualTo(TaskOutcome.Status.FAILED);
    assertHolds("{_id: 1}", "{_id: 2}");
  }

  @Test
  void skippedDocumentNeverOverwritesTheOneThatStayed() {
    create("{sources: ['o.orders', 'o.returns']}");
    orders.origin.insert("{_id: 1, m: 'order'}");
    returns.origin.insert("{_id: 1, m: 'return'}");
    orders.catchUp();
    returns.skip();
    returns.origin.update("{_id: 1}", "{$set: {a: 1}}", false, false);
    returns.origin.insert("{_id: 2}");
    returns.catchUp();
    returns.edit(LinkRow::comparingAgain);
    returns.catchUp();

    assertHolds("{_id: 1, m: 'order'}", "{_id: 2}");
  }

  @Test
  void olderDocumentThatEntersTheFilterOverwritesNoOtherWritersDocument() {
    create("{sources: [{from: 'o.orders', filter: {done: true}}, 'o.returns']}");
    target.insert("{_id: 1, m: 'user'}");
    returns.origin.insert("{_id: 2, m: 'return'}");
    returns.catchUp();
    assertThat(enters(3).status()).isEqualTo(TaskOutcome.Status.DONE);
    target.crash(target.log.size());

    assertThat(enters(1).failure().code()).isEqualTo(11000);
    assertThat(enters(2).failure().code()).isEqualTo(11000);
    target.update("{_id: 3}", "{$set: {done: false}}", false, false);
    assertThat(enters(3).status()).isEqualTo(TaskOutcome.Status.DONE);
    assertHolds("{_id: 1, m: 'user'}", "{_id: 2, m: 'return'}", "{_id: 3, done: true}");
  }

  /** An update at the first origin makes the document with that id and record id match. */
  private TaskOutcome enters(int id) {
    LinkPosition at = orders.row().position();
    OpTime next = new OpTime(at.at().timestamp() + 1, 1);
    UUID origin = orders.row().origin();
    Doc document = Json.parse("{_id: " + id + ", done: true}");
    OriginChange put = OriginChange.of(OriginChange.Op.PUT, origin, id, document, 0);
    return orders.task(
        new OriginBatch(origin, 0, at, List.of(new OriginEntry(next, List.of(put))), next, null));
  }

  @Test
  void updateSparesTheDocumentThatAnotherSourceHasPutInItsPlace() {
    create("{sources: ['o.orders', 'o.returns']}");
    orders.origin.insert("{_id: 1, m: 'order'}");
    orders.catchUp();
    target.delete("{_id: 1}", false);
    returns.origin.insert("{_id: 1, m: 'return'}");
    returns.catchUp();
    orders.origin.update("{_id: 1}", "{$set: {a: 1}}", false, false);

    assertThat(orders.run().status()).isEqualTo(TaskOutcome.Status.FAILED);
    assertHolds("{_id: 1, m: 'return'}");
  }

  @Test
  void documentsOfSourcesAgeFromTheirArrivalAlsoInAMirror() {
    create("{sources: ['o.orders', 'o.returns'], expireAfterSeconds: 50}");
    TestEngine report = TestLink.engine();
    report.create("{mirror: 'o.archive', expireAfterSeconds: 50}");
    TestLink mirror = new TestLink(target, report, TestLink.declared(report, 0));
    mirror.catchUp();
    orders.origin.insert("{_id: 1}");
    orders.catchUp();
    target.advanceClock(100_000);
    returns.origin.insert("{_id: 2}");
    returns.catchUp();
    mirror.catchUp();

    long now = target.engine().published().seconds() * 1000;
    for (TestEngine each : List.of(target, report)) {
      assertThat(each.engine().expiry().countExpiredIn(TestEngine.COLL, now, Operation.UNSTOPPABLE))
          .isEqualTo(1);
    }
  }

  @Test
  void taggedIdsKeepTheDocumentsOfBoth() {
    create("{sources: [{from: 'o.orders', ids: 'tag'}, {from: 'o.returns', ids: 'tag'}]}");
    orders.origin.insert("{_id: 7}");
    returns.origin.insert("{_id: 7}");
    orders.catchUp();
    returns.catchUp();
    returns.origin.update("{}", "{$set: {a: 1}}", false, false);
    returns.catchUp();

    assertHolds(
        "{_id: {o: 'o.orders', k: 7, n: {$numberLong: '1'}}}",
        "{_id: {o: 'o.returns', k: 7, n: {$numberLong: '1'}}, a: 1}");
  }

  @Test
  void comparingMendsItsOwnDocumentsAndRemovesNothing() {
    create("{sources: ['o.orders', 'o.returns']}");
    orders.origin.insert("{_id: 1}", "{_id: 2}", "{_id: 3}");
    orders.catchUp();
    target.update("{_id: 1}", "{$set: {changed: 1}}", false, false);
    target.delete("{_id: 2}", false);
    target.insert("{_id: 9}");
    orders.edit(LinkRow::comparingAgain);
    orders.catchUp();

    assertHolds("{_id: 1}", "{_id: 3}", "{_id: 9}", "{_id: 2}");
    assertThat(orders.row().counts().differed()).isEqualTo(2);
  }

  @Test
  void sourceThatIsRemovedAndAddedAgainBeginsAgain() {
    create("{sources: ['o.orders', 'o.returns']}");
    orders.origin.insert("{_id: 1}");
    orders.catchUp();
    target.modify("{sources: ['o.returns']}", Operation.UNSTOPPABLE);
    target.modify("{sources: ['o.orders', 'o.returns']}", Operation.UNSTOPPABLE);

    assertThat(orders.row().position()).isEqualTo(LinkPosition.START);
    assertThat(returns.row().position().isCopying()).isFalse();
    orders.catchUp();
    assertHolds("{_id: 1}");
    target.drop();
    assertThat(target.engine().links().rows(ReadAt.NEWEST)).isEmpty();
  }

  @Test
  void cappedTargetThatUsersMayNotWriteKeepsTheNewest() {
    create(
        "{sources: ['o.orders', 'o.returns'], writable: false, capped: true, size: 4096, max: 2}");
    orders.origin.insert("{_id: 1}");
    orders.catchUp();
    returns.origin.insert("{_id: 2}", "{_id: 3}", "{_id: 4}");
    returns.catchUp();
    target.crash(target.log.size());
    assertHolds("{_id: 3}", "{_id: 4}");

    assertThat(target.insert("{_id: 5}").errors())
        .singleElement()
        .asString()
        .contains("only by its sources");
    target.modify("{writable: true}", Operation.UNSTOPPABLE);
    target.insert("{_id: 5}");
    assertHolds("{_id: 4}", "{_id: 5}");

    target.modify("{writable: false}", Operation.UNSTOPPABLE);
    assertThat(target.insert("{_id: 6}").errors())
        .singleElement()
        .asString()
        .contains("only by its sources");
    orders.origin.insert("{_id: 7}");
    orders.catchUp();
    assertHolds("{_id: 5}", "{_id: 7}");
  }
}
