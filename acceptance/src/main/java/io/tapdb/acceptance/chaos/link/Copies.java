// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.link;

import io.tapdb.acceptance.chaos.work.AnyMemberReads;
import io.tapdb.acceptance.chaos.work.Workload;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.bson.Document;

/**
 * A mirror, a filtered mirror and an archive of the orders of the other set. Every read of any
 * member must show consecutive numbers, the mirror must go through the same changes as its origin,
 * and in the end nothing may be missing.
 */
public final class Copies implements Workload {
  static final String DATABASE = "copies";

  private static final String MIRROR = "mirror";
  private static final String FILTERED = "large";
  private static final String ARCHIVE = "archive";
  private static final Document ALL = new Document();
  private static final int READER = 0;

  /** The archive grows, so only its end is read during the run. */
  private static final int LOOKS_BACK = 500;

  private final Orders origin;
  private final Orders own;
  private final Side target;
  private final TapDatabase copies;
  private final Events ofOrigin;
  private final Events ofMirror;
  private long matched;

  /**
   * Creates the links.
   *
   * @param own the orders of the set that has the copies, a second source of the archive
   */
  public Copies(Orders origin, Orders own) {
    this.origin = origin;
    this.own = own;
    this.target = own.side();
    this.copies = target.client().database(DATABASE);
    String from = origin.side().uri() + "/" + Orders.NAMESPACE;
    copies.createCollection(MIRROR, new Document("mirror", from));
    copies.createCollection(
        FILTERED,
        new Document("mirror", new Document("from", from).append("filter", Orders.LARGE)));
    copies.createCollection(ARCHIVE, new Document("sources", List.of(from, Orders.NAMESPACE)));
    copies.collection(ARCHIVE).createIndex(new Document("set", 1).append("n", 1));
    TapCollection<Document> committed =
        copies.collection(MIRROR).withReadConcern(TapReadConcern.MAJORITY);
    if (!Side.becomesTrue(() -> Orders.lastIn(committed, ALL) == origin.inserted())) {
      throw new IllegalStateException("the mirror does not begin: " + target.links());
    }
    this.ofOrigin = new Events(origin.side().set(), Orders.DATABASE, Orders.COLLECTION);
    this.ofMirror = new Events(target.set(), DATABASE, MIRROR);
  }

  @Override
  public String name() {
    return "copies in " + target.name();
  }

  @Override
  public int clients() {
    return 2;
  }

  @Override
  public boolean step(int client, RandomGenerator random) {
    if (client == READER) {
      read(copies.withReadPreference(AnyMemberReads.preference(random)), random);
    } else {
      ofOrigin.read(random.nextInt(origin.side().set().size()));
      ofMirror.read(random.nextInt(target.set().size()));
      matched += ofOrigin.match(ofMirror);
    }
    return false;
  }

  private void read(TapDatabase anyMember, RandomGenerator random) {
    if (random.nextBoolean()) {
      Orders.lastIn(anyMember.collection(MIRROR), ALL);
    } else {
      Orders source = random.nextBoolean() ? origin : own;
      Orders.lastIn(anyMember.collection(ARCHIVE), source.from(source.inserted() - LOOKS_BACK));
    }
  }

  @Override
  public List<String> check(TapDatabase end) {
    origin.insert();
    List<String> problems = new ArrayList<>();
    compare(MIRROR, ALL, origin.find(ALL), problems);
    compare(FILTERED, ALL, origin.find(Orders.LARGE), problems);
    checkArchive(origin, problems);
    checkArchive(own, problems);
    if (readToEnd(ofOrigin, origin.side().set()) && readToEnd(ofMirror, target.set())) {
      matched += ofOrigin.match(ofMirror);
    } else {
      problems.add("a change stream does not show the last order");
    }
    return problems;
  }

  private void checkArchive(Orders source, List<String> problems) {
    List<Document> orders = source.find(ALL);
    compare(ARCHIVE, source.from(orders.getFirst().getLong("n")), orders, problems);
    long archived = copies.collection(ARCHIVE).countDocuments(source.from(1));
    long ever = orders.getLast().getLong("n");
    if (archived != ever) {
      problems.add("the archive has " + archived + " of " + ever + " " + source.name());
    }
  }

  private void compare(
      String name, Document filter, List<Document> expected, List<String> problems) {
    TapCollection<Document> copy = copies.collection(name);
    if (!Side.becomesTrue(() -> Orders.sorted(copy, filter).equals(expected))) {
      List<Document> found = Orders.sorted(copy, filter);
      List<Document> missing = expected.stream().filter(each -> !found.contains(each)).toList();
      List<Document> surplus = found.stream().filter(each -> !expected.contains(each)).toList();
      problems.add(name + " lacks " + missing + " and has " + surplus + "; " + target.links());
    }
  }

  private boolean readToEnd(Events events, TestCluster set) {
    String last = origin.id(origin.inserted()).toJson();
    return Side.becomesTrue(
        () -> {
          events.read(Math.max(0, set.primary()));
          return events.endsWith(last);
        });
  }

  @Override
  public String remark() {
    return origin.inserted() + " orders; the mirror has repeated " + matched + " changes in order";
  }
}
