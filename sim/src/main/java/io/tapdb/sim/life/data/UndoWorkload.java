// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.data;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.Reply;
import io.tapdb.sim.set.FaultKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An application that writes on, and an operator who makes one mistake a day and keeps undoing it,
 * whatever becomes of each attempt. In the end, every document is as the good writes alone would
 * have left it, or is listed as a conflict.
 */
final class UndoWorkload extends CollectionWorkload {
  private static final int DOCUMENTS = 30;

  /** A statement that has changed fewer is not listed. */
  private static final int LISTED_FROM = 10;

  private final UndoFollowers followers;
  private final Set<String> earlier = new HashSet<>();
  private GoodWrites good = new GoodWrites(0);
  private Mistake mistake = Mistake.UPDATE;
  private boolean isSent;
  private boolean isAcknowledged;

  private enum Mistake {
    UPDATE("update", ", updates: [{q: {}, u: {$set: {price: -1}}, multi: true}]", List.of("price")),
    DELETE("delete", ", deletes: [{q: {}, limit: 0}]", GoodWrites.FIELDS),
    DROP("drop", "", GoodWrites.FIELDS);

    private final String command;
    private final String arguments;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> spoiled;

    Mistake(String command, String arguments, List<String> spoiled) {
      this.command = command;
      this.arguments = arguments;
      this.spoiled = spoiled;
    }
  }

  UndoWorkload(Deployment deployment) {
    super(deployment, "undone", Feature.UNDO, Guarantee.UNDO);
    followers = new UndoFollowers(deployment, client, collection);
    addLoop(3000, this::write);
    addLoop(25_000, this::operate);
  }

  @Override
  public void setUp() {
    beginAnew();
    followers.setUp();
  }

  private void beginAnew() {
    int value = good.nextValue();
    populate(
        IntStream.range(0, DOCUMENTS)
            .mapToObj(id -> json("{_id: %d, price: %d, stock: %d}", id, value, value)));
    good = new GoodWrites(value);
    followers.begin(client.require(DATABASE, findAll("linearizable")).batch());
    mistake =
        anyOf(
            followers.outliveDrop()
                ? List.of(Mistake.values())
                : List.of(Mistake.UPDATE, Mistake.DELETE));
    isSent = false;
    isAcknowledged = false;
  }

  private void write(Runnable done) {
    GoodWrites.Write write = good.send(random.nextInt(DOCUMENTS), anyOf(GoodWrites.FIELDS));
    Doc update =
        json(
            "{update: '%s', updates: [{q: {_id: %d}, u: {$max: {%s: %d}}, upsert: true}], %s}",
            collection, write.id(), write.field(), write.value(), MAJORITY);
    client.send(DATABASE, update, finishing(done, reply -> good.acknowledge(write)));
  }

  private void operate(Runnable done) {
    if (isSent) {
      client.send("admin", list(), ifOk(done, list -> undo(list, done)));
    } else {
      isSent = true;
      client.send(
          DATABASE,
          json("{%s: '%s'%s, %s}", mistake.command, collection, mistake.arguments, MAJORITY),
          finishing(done, reply -> isAcknowledged = true));
    }
  }

  private Doc list() {
    return json("{listUndo: 1, ns: '%s.%s', limit: 100}", DATABASE, collection);
  }

  private Optional<String> mistakeIn(Reply list) {
    return list.documents("statements").stream()
        .filter(each -> each.get("what").string().startsWith(mistake.command))
        .map(each -> each.get("id").string())
        .filter(id -> !earlier.contains(id))
        .findFirst();
  }

  private void undo(Reply list, Runnable done) {
    mistakeIn(list)
        .ifPresentOrElse(
            id -> client.send("admin", undoOf(id), finishing(done, reply -> reached())), done);
  }

  private static Doc undoOf(String id) {
    return json("{undo: '%s', apply: true, %s}", id, MAJORITY);
  }

  @Override
  void verifyQuiescent(Reply latest) {
    Optional<String> id = mistakeIn(client.require("admin", list()));
    if (id.isPresent()) {
      earlier.add(id.get());
      finish(id.get());
    } else if (isAcknowledged || anomalies(Map.of()).size() >= LISTED_FROM) {
      requireExcuse("the mistake " + mistake + " is not listed");
    }
    followers.verify(client.require(DATABASE, findAll("linearizable")).batch(), this::fail);
    beginAnew();
  }

  private void finish(String id) {
    Reply outcome = client.require("admin", undoOf(id));
    String conflicts = collection + "_conflicts_" + id;
    if (outcome.get("collections.0.notUndone").doc().isEmpty()) {
      anomalies(documents(conflicts)).stream()
          .findFirst()
          .ifPresent(anomaly -> fail("after the undo of " + mistake + ", " + anomaly));
    } else {
      requireExcuse("the mistake " + mistake + " is not undone: " + outcome);
    }
    client.require(DATABASE, json("{drop: '%s', %s}", conflicts, MAJORITY));
  }

  /** Old values give way to a full disk, and a member's log keeps that gap when it is copied. */
  private void requireExcuse(String anomaly) {
    if (!deployment.faults().hasStruckSince(FaultKind.FULL_DISK, 0)
        && !deployment.faults().hasStruckSince(FaultKind.LOW_DISK_SPACE, 0)) {
      fail(anomaly);
    }
    deployment.log("excused by a full disk: %s", anomaly);
  }

  private List<String> anomalies(Map<Integer, Doc> conflicts) {
    Map<Integer, Doc> present = documents(collection);
    return IntStream.range(0, DOCUMENTS)
        .boxed()
        .flatMap(
            id ->
                good
                    .judge(id, present.get(id), conflicts.get(id), mistake.spoiled)
                    .map(anomaly -> "document " + id + " " + anomaly)
                    .stream())
        .toList();
  }

  private Map<Integer, Doc> documents(String name) {
    Doc find = concat(json("{find: %s}", Value.of(name)), findAll("linearizable").without("find"));
    return client.require(DATABASE, find).batch().stream()
        .collect(Collectors.toMap(CollectionWorkload::id, each -> each));
  }
}
