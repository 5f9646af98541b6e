// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.IdleOptions;
import io.tapdb.engine.catalog.TimeSeries;
import io.tapdb.engine.define.CreateIndexes;
import io.tapdb.engine.define.TimeSeriesOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what makes a collection match its definition. No change removes the collection. */
final class CollectionChanges {
  /** What {@code collMod} takes to end an option. */
  private static final Doc REMOVALS =
      Json.parse(
          """
          {validator: {}, validationLevel: "strict", validationAction: "error", max: 0,
           changeStreamPreAndPostImages: {enabled: false}, expireAfterSeconds: "off",
           mirror: null, sources: [], discard: "old", maxDocumentBytes: "off",
           expiry: true, pipeline: [], writable: true}
          """);

  private static final Set<String> FIXED =
      Set.of("capped", "collation", "clusteredIndex", "storage");
  private static final Map<String, String> IN_COLL_MOD =
      Map.of("size", "cappedSize", "max", "cappedMax");
  private static final Set<String> OFF_IF_MISSING = Set.of("capped", "unique", "hidden");
  private static final String EXPIRY = "expireAfterSeconds";
  private static final String VIEW_ON = "viewOn";
  private static final String PIPELINE = "pipeline";
  private static final String COLLATION = "collation";

  private final CollectionFile wanted;
  private final Namespace namespace;
  private final boolean drops;
  private final List<Change> changes = new ArrayList<>();

  /** The indexes that the file lacks, and that no change drops so far. */
  private final Map<String, Doc> surplus = new LinkedHashMap<>();

  private CollectionChanges(CollectionFile wanted, boolean drops) {
    this.wanted = wanted;
    this.namespace = wanted.name();
    this.drops = drops;
  }

  /**
   * The changes, in order.
   *
   * @param present null if there is no such collection
   * @param drops whether indexes may be dropped
   */
  static List<Change> of(CollectionFile wanted, CollectionFile present, boolean drops) {
    CollectionChanges plan = new CollectionChanges(wanted, drops);
    Shape listed = wanted.shape();
    if (present == null) {
      plan.add(
          listed.isView() ? "create the view" : "create the collection",
          new DocWriter().copyAll(listed.create()));
      plan.dropDefaultIndex();
      plan.indexes(Map.of());
    } else if (present.shape().isView() != listed.isView()) {
      plan.impossible("a view and a collection cannot be turned into each other");
    } else {
      plan.options(present.shape().options(), listed.options());
      plan.indexes(byName(present));
    }
    plan.readers(present == null ? List.of() : present.readers());
    return plan.changes;
  }

  /** A reader that the file lacks stays, since its place could not be brought back. */
  private void readers(List<String> present) {
    for (String name : wanted.readers()) {
      if (!present.contains(name)) {
        add("create the named reader " + name, command("createReader").put("name", name));
      }
    }
  }

  private void options(Doc present, Doc options) {
    Map<String, Value> fields = new LinkedHashMap<>();
    List<String> texts = new ArrayList<>();
    for (String name : Docs.differences(present, options)) {
      Value value = options.has(name) ? options.get(name) : REMOVALS.get(name);
      if (Docs.same(value, present.has(name) ? present.get(name) : REMOVALS.get(name))
          || isImplied(name, present, options)) {
        continue;
      }
      if (name.equals(TimeSeries.OPTION) && present.has(name) && options.has(name)) {
        timeSeries(present, options);
      } else if (FIXED.contains(name) || value.isMissing()) {
        impossible("cannot change " + Docs.change(name, present, options) + " in place");
      } else {
        fields.put(IN_COLL_MOD.getOrDefault(name, name), value);
        texts.add(Docs.change(name, present, options));
      }
    }
    Value pipeline = options.get(PIPELINE);
    if (Docs.same(present.get(PIPELINE), pipeline)
        && Docs.retypes(present.get(PIPELINE), pipeline)) {
      fields.put(PIPELINE, pipeline);
      texts.add("the types of numbers in the pipeline");
    }
    if (texts.isEmpty()) {
      return;
    }
    if (wanted.shape().isView()) {
      // with access control, collMod takes neither without the other
      fields.putIfAbsent(VIEW_ON, present.get(VIEW_ON));
      fields.putIfAbsent(PIPELINE, present.get(PIPELINE));
    }
    DocWriter command = command("collMod");
    fields.forEach(command::put);
    add("change " + String.join(", ", texts), command);
  }

  /** Only the granularity can change, and a file may leave out what follows from it. */
  private void timeSeries(Doc present, Doc options) {
    String name = TimeSeries.OPTION;
    String text = Docs.change(name, present, options);
    try {
      Doc stored = TimeSeriesOptions.stored("create", options.get(name));
      if (!TimeSeriesOptions.haveSameFields(present, new DocWriter().put(name, stored).build())) {
        impossible("cannot change " + text + " in place");
      } else if (!Docs.same(present.get(name), Value.of(stored))) {
        add(
            "change " + text,
            command("collMod").put(name, stored.without("timeField", "metaField")));
      }
    } catch (TapdbException wrong) {
      impossible(wrong.getMessage());
    }
  }

  /** A new time series collection has an index, which the file may define in another way. */
  private void dropDefaultIndex() {
    Value option = wanted.shape().options().get(TimeSeries.OPTION);
    Doc series = option.isDocument() ? option.doc() : Doc.EMPTY;
    if (series.get("metaField").isString() && series.get("timeField").isString()) {
      Doc implied =
          new TimeSeries(series.get("timeField").string(), series.get("metaField").string(), 0)
              .defaultIndex();
      String name = implied.get("name").string();
      Value key = implied.get("key");
      if (byName(wanted).values().stream()
          .anyMatch(
              index ->
                  Docs.same(index.get("key"), key)
                      && (index.has("hidden") || !index.get("name").string().equals(name)))) {
        add("drop the default index " + name, dropIndex(name));
      }
    }
  }

  /** Drops last, so that an index stays until those that take over its work are built. */
  private void indexes(Map<String, Doc> present) {
    surplus.putAll(present);
    surplus.keySet().removeAll(byName(wanted).keySet());
    byName(wanted)
        .forEach(
            (name, index) -> {
              if (present.containsKey(name)) {
                index(name, present.get(name), index);
              } else {
                newIndex(name, index);
              }
            });
    for (String name : surplus.keySet()) {
      if (drops) {
        add("drop the index " + name, dropIndex(name));
      } else {
        changes.add(
            Change.left(
                namespace + ": the index " + name + " is not in the file; --drop drops it"));
      }
    }
  }

  private void newIndex(String name, Doc index) {
    String old =
        surplus.keySet().stream()
            .filter(each -> drops && IndexKeys.mayExclude(surplus.get(each), index))
            .findFirst()
            .orElse(null);
    if (old != null) {
      surplus.remove(old);
      replace("replace the index " + old + " by " + name, old, index);
    } else if (isValid(index)) {
      add("create the index " + name, createIndex(index));
    }
  }

  /**
   * The two cannot exist together. A stand-in does their work in between, and its build fails
   * before anything is dropped if the documents do not fit the new index.
   */
  private void replace(String text, String old, Doc index) {
    if (!isValid(index)) {
      return;
    }
    Optional<Doc> standIn = IndexKeys.standIn(index);
    if (standIn.isEmpty()) {
      add(text, dropIndex(old), createIndex(index));
      return;
    }
    String passing = standIn.get().get("name").string();
    // an interrupted run may have left it
    surplus.remove(passing);
    add(text, createIndex(standIn.get()), dropIndex(old), createIndex(index), dropIndex(passing));
  }

  private boolean isValid(Doc index) {
    try {
      var unused = new CreateIndexes(namespace, List.of(index), null);
      return true;
    } catch (TapdbException wrong) {
      impossible("the index " + index.get("name").string() + " is wrong: " + wrong.getMessage());
      return false;
    }
  }

  private void index(String name, Doc present, Doc index) {
    Doc inherited = index.has(COLLATION) ? index : withCollationOfCollection(index);
    Set<String> differences =
        Docs.differences(IdleOptions.bare(present), IdleOptions.bare(inherited));
    differences.removeIf(option -> isImplied(option, present, inherited));
    if (differences.isEmpty()) {
      return;
    }
    String text =
        differences.stream()
            .map(option -> Docs.change(option, present, index))
            .collect(Collectors.joining(", "));
    boolean inPlace =
        differences.stream()
            .allMatch(each -> each.equals("hidden") || (each.equals(EXPIRY) && index.has(EXPIRY)));
    if (inPlace) {
      DocWriter command = command("collMod").open("index").put("name", name);
      for (String option : differences) {
        command.put(option, index.has(option) ? index.get(option) : Value.FALSE);
      }
      add("change the index " + name + ": " + text, command.close());
    } else if (drops) {
      replace("rebuild the index " + name + ": " + text, name, index);
    } else {
      impossible("the index " + name + " must be rebuilt for " + text + "; use --drop");
    }
  }

  private Doc withCollationOfCollection(Doc index) {
    Value collation = wanted.shape().options().get(COLLATION);
    return new DocWriter().copyAll(index).put(COLLATION, collation).build();
  }

  /** Whether a difference is only one between what people write and what a node stores for it. */
  private static boolean isImplied(String option, Doc present, Doc wanted) {
    // earlier versions list a collation with the version that they store
    Value stored = Collation.shownIn(present).get(option);
    Value written = Collation.shownIn(wanted).get(option);
    if (option.equals(COLLATION) && stored.isDocument() && written.isDocument()) {
      return Docs.differences(stored.doc(), written.doc()).stream().noneMatch(written.doc()::has);
    }
    return option.equals("v")
        || (option.endsWith("IndexVersion") && written.isMissing())
        || (stored.isMissing()
            && written.sameBytes(Value.FALSE)
            && OFF_IF_MISSING.contains(option));
  }

  private static Map<String, Doc> byName(CollectionFile file) {
    return Docs.byName(file.toDoc(), "indexes", "name");
  }

  private DocWriter createIndex(Doc index) {
    return command("createIndexes").openArray("indexes").add(index).close();
  }

  private DocWriter dropIndex(String name) {
    return command("dropIndexes").put("index", name);
  }

  private DocWriter command(String name) {
    return new DocWriter().put(name, namespace.collection());
  }

  private void add(String text, DocWriter... commands) {
    changes.add(Change.of(namespace + ": " + text, namespace.database(), commands));
  }

  private void impossible(String text) {
    changes.add(Change.impossible(namespace + ": " + text));
  }
}
