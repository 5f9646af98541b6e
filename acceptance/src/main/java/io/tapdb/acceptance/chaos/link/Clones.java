// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.link;

import io.tapdb.acceptance.chaos.work.AnyMemberReads;
import io.tapdb.acceptance.chaos.work.Workload;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import java.util.List;
import java.util.random.RandomGenerator;
import org.bson.Document;

/**
 * Clones the orders of the other set now and then. A clone replaces the one before it, so every
 * read must show one state of the origin, and a finished clone has all orders that were
 * acknowledged before it was first asked for.
 */
public final class Clones implements Workload {
  private static final String NAME = "clone";
  private static final int STEPS_FOR_EACH = 100;
  private static final long NONE = -1;

  private final Orders origin;
  private final Side target;
  private final TapCollection<Document> clone;
  private long expected = NONE;
  private int finished;

  public Clones(Orders origin, Side target) {
    this.origin = origin;
    this.target = target;
    this.clone = target.client().database(Copies.DATABASE).collection(NAME);
  }

  @Override
  public String name() {
    return "clones in " + target.name();
  }

  @Override
  public int clients() {
    return 1;
  }

  @Override
  public boolean step(int client, RandomGenerator random) {
    if (expected != NONE || random.nextInt(STEPS_FOR_EACH) == 0) {
      finishClone();
    } else {
      Orders.lastIn(clone.withReadPreference(AnyMemberReads.preference(random)), new Document());
    }
    return false;
  }

  /** Begins a clone, or joins the one whose reply was lost. */
  private void finishClone() {
    if (expected == NONE) {
      expected = origin.inserted();
    }
    Document command =
        new Document("cloneCollection", Copies.DATABASE + "." + NAME)
            .append("from", origin.side().uri() + "/" + Orders.NAMESPACE)
            .append("drop", true)
            .append("writeConcern", new Document("w", "majority"));
    if (target.client().database("admin").runCommand(command).containsKey("writeConcernError")) {
      // no majority is known to have it, so the next primary may lack it
      return;
    }
    long last = Orders.lastIn(clone, new Document());
    if (last < expected) {
      throw new IllegalStateException("a clone ends with order " + last + ", before " + expected);
    }
    expected = NONE;
    finished++;
  }

  @Override
  public List<String> check(TapDatabase end) {
    if (expected != NONE) {
      finishClone();
    }
    finishClone();
    boolean isEqual = Orders.sorted(clone, new Document()).equals(origin.find(new Document()));
    return isEqual ? List.of() : List.of("a clone of the idle origin differs from it");
  }

  @Override
  public String remark() {
    return finished + " finished";
  }
}
