// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import io.tapdb.acceptance.migrate.Specimen.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws what an application does to its cluster. The steps depend on the seed alone, never on an
 * answer, so a server may refuse any of them.
 */
final class History {
  /** Lets a copy and a comparison at 1 MiB a second last long enough for changes to fall in. */
  private static final int BALLAST_DOCUMENTS = 500;

  private static final int LARGE_SERIES_BATCHES = 11;
  private static final int BATCH = 10_000;

  private final Values values;
  private final List<Specimen> specimens = new ArrayList<>();
  private final Set<String> doubtful = new HashSet<>();

  /** Commands that run one after the other, or as one transaction. */
  record Step(List<String> commands, boolean isTransaction) {
    static Step of(String... commands) {
      return new Step(List.of(commands), false);
    }

    /** Returns whether the server has taken all of it. */
    boolean runOn(MongoClient client) {
      try (ClientSession session = client.startSession()) {
        if (isTransaction) {
          session.startTransaction();
        }
        commands.forEach(command -> Script.run(client, session, command));
        if (isTransaction) {
          session.commitTransaction();
        }
        return true;
      } catch (MongoException refused) {
        return false;
      }
    }
  }

  History(Values values) {
    this.values = values;
  }

  /** The steps that make the origin: two time series at least, and any other collections. */
  List<Step> beginning() {
    List<Kind> kinds = new ArrayList<>(List.of(Kind.SERIES, Kind.PLAIN));
    kinds.add(values.among(List.of(Kind.SERIES, Kind.SERIES_WITHOUT_META)));
    Stream.generate(this::anyKind).limit(1L + values.below(5)).forEach(kinds::add);
    if (values.has(Oddity.OVERFULL)) {
      kinds.add(Kind.CAPPED);
    }
    List<String> commands = new ArrayList<>();
    for (Kind kind : kinds) {
      specimens.add(specimen(kind));
      commands.addAll(specimens.getLast().creation(values.oneIn(10) ? 0 : 20 + values.below(150)));
    }
    commands.add(view("create"));
    if (values.has(Oddity.LARGE_SERIES)) {
      IntStream.range(0, LARGE_SERIES_BATCHES).mapToObj(this::bulk).forEach(commands::add);
    }
    if (values.has(Oddity.LARGE_DOCUMENTS)) {
      commands.add(specimens.get(1).insertLarge());
    }
    commands.add(ballast());
    List<Step> steps = new ArrayList<>(commands.stream().map(Step::of).toList());
    steps.addAll(next(values.below(30)));
    return steps;
  }

  Kind anyKind() {
    return values.among(List.of(Kind.values()));
  }

  private Specimen specimen(Kind kind) {
    return new Specimen(values.among("depot", "shop"), "c" + values.serial(), kind, values);
  }

  /** Its name sorts last, so that the tool comes to it after the others. */
  private String ballast() {
    return new Specimen("shop", "weight", Kind.PLAIN, values)
        .insert(
            IntStream.range(0, BALLAST_DOCUMENTS)
                .mapToObj(i -> "{_id: " + i + ", p: '" + "x".repeat(5000) + "'}")
                .toList());
  }

  /** Measurements a second apart, which the filters of later steps spare. */
  private String bulk(int batch) {
    return specimens
        .getFirst()
        .insert(
            IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                .mapToObj(
                    i -> "{_id: " + i + ", m: 'bulk', t: " + Values.date(Values.EPOCH + 1000L * i))
                .map(fields -> fields + "}")
                .toList());
  }

  /**
   * Leaves out from now on the collections that may be of another kind than they are taken for,
   * since the block may have stopped the step that made or renamed them. TapDB would take
   * definitions for them that MongoDB does not have.
   */
  void switchOver() {
    specimens.removeIf(each -> doubtful.contains(each.name()));
  }

  /** The next steps. */
  List<Step> next(int count) {
    return Stream.generate(this::step).limit(count).toList();
  }

  private Step step() {
    Specimen specimen = values.among(specimens);
    if (values.shows(Oddity.DEFINITIONS, 6)) {
      return redefine(specimen);
    }
    if (values.shows(Oddity.LARGE_DOCUMENTS, 60)) {
      return Step.of(specimens.get(1).insertLarge());
    }
    if (values.oneIn(8)) {
      List<Specimen> able =
          specimens.stream()
              .filter(each -> each.kind() != Kind.CAPPED && (!each.isSeries() || values.oneIn(8)))
              .toList();
      return new Step(Stream.generate(() -> values.among(able).write()).limit(3).toList(), true);
    }
    return Step.of(specimen.write());
  }

  private Step redefine(Specimen specimen) {
    return switch (values.below(9)) {
      case 0, 1 -> Step.of(specimen.createIndex());
      case 2 -> Step.of(specimen.command("dropIndexes", "index: 'i" + values.below(4) + "'"));
      case 3, 4 -> Step.of(specimen.modify());
      // the way back refuses the rename of a time series, which only TapDB can make
      case 5 -> specimen.isSeries() ? Step.of(specimen.write()) : renameAndBack(specimen);
      case 6 -> Step.of(view(values.among("create", "collMod")));
      case 7 ->
          Step.of(
              specimen.command(
                  "aggregate",
                  "pipeline: [{$match: {g: 1}}, {$set: {_id: '$n'}}, {$out: 'report'}], cursor: {}"));
      default -> replace(specimen);
    };
  }

  private Step renameAndBack(Specimen specimen) {
    if (specimen.kind() == Kind.CLUSTERED) {
      doubtful.add(specimen.name());
    }
    String name = specimen.namespace();
    return Step.of(rename(name, name + "x"), specimen.write(), rename(name + "x", name));
  }

  /** Adds a collection, or drops one and gives its name to one of any kind. */
  private Step replace(Specimen dropped) {
    Kind kind = anyKind();
    // other steps rely on the kinds of the first two
    boolean isAdded = specimens.indexOf(dropped) < 2;
    Specimen made =
        isAdded ? specimen(kind) : new Specimen(dropped.database(), dropped.name(), kind, values);
    if (!isAdded) {
      specimens.remove(dropped);
    }
    if ((!isAdded && dropped.isSeries()) || made.isSeries() || kind == Kind.CLUSTERED) {
      doubtful.add(made.name());
    }
    specimens.add(made);
    List<String> commands = new ArrayList<>(List.of(made.command("drop", "")));
    commands.addAll(made.creation(values.below(20)));
    return new Step(commands, false);
  }

  private static String rename(String from, String to) {
    return "{renameCollection: '" + from + "', to: '" + to + "', dropTarget: true, $db: 'admin'}";
  }

  /** Not on a collated time series, where only TapDB allows a view with another collation. */
  private String view(String verb) {
    Specimen viewed = values.among(specimens.subList(0, 2));
    return new Specimen(viewed.database(), "view" + values.below(2), Kind.PLAIN, values)
        .command(
            verb,
            "viewOn: '" + viewed.name() + "', pipeline: [{$match: {g: " + values.below(10) + "}}]");
  }
}
