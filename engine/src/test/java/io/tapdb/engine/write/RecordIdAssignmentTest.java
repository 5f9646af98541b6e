// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static io.tapdb.engine.write.LaneScene.collection;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The lane never gives two documents one record id. */
class RecordIdAssignmentTest {
  private static final long PROVISIONAL = PlanBuilder.FIRST_PROVISIONAL_ID;

  private final LaneScene scene = new LaneScene().create();

  private static Doc document(int id) {
    return new DocWriter().put("_id", id).build();
  }

  private static void insert(PlanBuilder plan, long recordId, int id) {
    plan.insert(collection(plan), recordId, document(id), 0);
  }

  private void checkRefused(Consumer<PlanBuilder> steps) {
    int logged = scene.log.size();
    var documents = scene.documents();

    assertThat(scene.write(steps).failure).hasMessageContaining("nothing was written");

    assertThat(scene.log).hasSize(logged);
    assertThat(scene.documents()).isEqualTo(documents);
    assertThat(scene.faults).isEmpty();
  }

  @Test
  void newDocumentsFollowTheCopiesOfTheirPlan() {
    scene.write(
        plan -> {
          insert(plan, 0, 1);
          insert(plan, 7, 2);
          insert(plan, PROVISIONAL, 3);
          insert(plan, 0, 4);
          insert(plan, 5, 5);
        });

    assertThat(scene.log.stream().skip(1).map(each -> each.entry().get("rid").int64()))
        .containsExactly(1L, 7L, 8L, 9L, 5L);
  }

  @Test
  void anIdThatAStoredDocumentHasIsRefused() {
    scene.insert("{_id: 1}");
    checkRefused(plan -> insert(plan, 1, 2));
    scene.makeRoom();
    checkRefused(plan -> insert(plan, 1, 2));
  }

  @Test
  void anIdThatThePlanGivesTwiceIsRefused() {
    for (long[] ids : new long[][] {{4, 4}, {0, 1}, {PROVISIONAL, PROVISIONAL}, {PROVISIONAL, 1}}) {
      checkRefused(
          plan -> {
            insert(plan, ids[0], 1);
            insert(plan, ids[1], 2);
          });
    }
  }

  @Test
  void aChangeNeedsTheIdOfADocument() {
    checkRefused(plan -> plan.delete(collection(plan), 0, document(1)));
    checkRefused(plan -> plan.delete(collection(plan), PROVISIONAL, document(1)));
  }

  @Test
  void anIdIsFreeOnceThePlanHasDeletedItsDocument() {
    scene.insert("{_id: 1}");
    scene.write(
        plan -> {
          plan.delete(collection(plan), 1, document(1));
          insert(plan, 1, 2);
        });

    assertThat(scene.documents()).containsExactly(document(2).toString());
  }
}
