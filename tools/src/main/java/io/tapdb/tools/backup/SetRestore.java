// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.tools.definitions.Endpoint;
import io.tapdb.tools.definitions.Listed;
import io.tapdb.tools.definitions.Selection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Restores collections into a running set, from a woken backup or from another set. */
record SetRestore(Endpoint source, Endpoint target, Terminal terminal, Wishes wishes) {
  /**
   * What is to be restored, and how.
   *
   * @param options further fields of {@code cloneCollection}
   * @param rename the new name of the one database or collection that is selected; or null
   * @param users whether users and roles are restored too
   */
  record Wishes(Selection selection, Doc options, String rename, boolean users) {
    boolean replace() {
      return options.has("drop") || options.has("upsert");
    }
  }

  /**
   * Looks at all names, and then restores one collection after the other.
   *
   * @param origin what the source is called in messages
   * @param state continues the line that announces a collection
   */
  void run(String origin, String state) {
    List<Listed> listed = wishes.selection().list(source);
    Accounts accounts = new Accounts(source, target, terminal);
    // a database may have nothing but users, as admin usually does
    List<String> names = new ArrayList<>(wishes.selection().names());
    names.removeAll(wishes.users() ? accounts.databases() : Set.of());
    new Selection(names).requireAllIn(listed, origin);
    Set<Namespace> taken = checkNames(listed);
    if (wishes.users()) {
      accounts.checkWayIsFree(listed.stream().map(Listed::namespace).toList());
    }
    if (wishes.options().has("drop")) {
      List<Namespace> replaced =
          listed.stream()
              .filter(each -> !each.isView())
              .map(each -> targetOf(each.namespace()))
              .filter(taken::contains)
              .toList();
      new Disturbances(target, terminal).announce(replaced);
    }
    Copies copies = new Copies(source, target, terminal, wishes.options(), Value.MISSING);
    for (Listed each : listed) {
      Namespace to = targetOf(each.namespace());
      if (each.isView()) {
        copies.view(each, to, taken.contains(to));
        terminal.say("Restored view \"" + to + "\"");
      } else {
        terminal.say("Starting restore of collection \"" + each.namespace() + "\" " + state);
        restore(copies, each, to);
      }
    }
    if (listed.isEmpty()) {
      terminal.say(origin + " has no collections");
    }
    if (wishes.users()) {
      accounts.restore(wishes.selection());
    } else if (wishes.selection().isAll()) {
      accounts.mention(origin);
    }
  }

  private Namespace targetOf(Namespace from) {
    String name = wishes.rename();
    if (name == null) {
      return from;
    }
    if (!wishes.selection().names().getFirst().contains(".")) {
      return Namespace.of(name, from.collection());
    }
    return name.contains(".") ? Namespace.parse(name) : Namespace.of(from.database(), name);
  }

  /** Returns the names that the target has, unless one of them is in the way. */
  private Set<Namespace> checkNames(List<Listed> listed) {
    Map<Namespace, Listed> wanted = new HashMap<>();
    listed.forEach(each -> wanted.put(targetOf(each.namespace()), each));
    List<String> databases = wanted.keySet().stream().map(Namespace::database).distinct().toList();
    List<Listed> taken =
        databases.isEmpty() ? new ArrayList<>() : new Selection(databases).list(target);
    taken.removeIf(each -> !wanted.containsKey(each.namespace()));
    if (!taken.isEmpty() && !wishes.replace()) {
      String names =
          taken.stream()
              .map(each -> '"' + each.namespace().toString() + '"')
              .collect(Collectors.joining(", "));
      throw new TapdbException(
          ErrorCode.NAMESPACE_EXISTS,
          (taken.size() == 1 ? "Collection " : "Collections ")
              + names
              + (taken.size() == 1 ? " already exists" : " already exist")
              + "; use --drop, --upsert or --as NAME");
    }
    for (Listed each : taken) {
      if (each.isView() != wanted.get(each.namespace()).isView()) {
        throw new TapdbException(
            ErrorCode.NAMESPACE_EXISTS,
            "\""
                + each.namespace()
                + "\" already exists as a "
                + (each.isView() ? "view" : "collection")
                + "; drop it, or give --as NAME");
      }
    }
    return taken.stream().map(Listed::namespace).collect(Collectors.toSet());
  }

  private void restore(Copies copies, Listed from, Namespace to) {
    long began = System.nanoTime();
    Doc result = copies.collection(from.namespace(), to);
    terminal.say(
        "Restored collection \""
            + to
            + "\" with "
            + Copies.count(result.get("documents"), "document", "documents")
            + " and "
            + Copies.count(result.get("indexes"), "index", "indexes")
            + " in "
            + Sizes.seconds(System.nanoTime() - began));
    if (LinkOptions.areIn(from.options())) {
      terminal.say("Its mirror or sources are not restored: it is an ordinary collection");
    }
    reportExpired(from.namespace(), to);
  }

  /** The user may lack the right to count at the target; the source has the same ages. */
  private Value countExpired(Namespace from, Namespace to) {
    try {
      return countExpired(target, to);
    } catch (TapdbException refused) {
      return countExpired(source, from);
    }
  }

  private static Value countExpired(Endpoint at, Namespace collection) {
    Doc count = new DocWriter().put("countExpired", collection.collection()).build();
    return at.run(collection.database(), count).get("n");
  }

  private void reportExpired(Namespace from, Namespace restored) {
    Value expired = countExpired(from, restored);
    if (Numbers.toLong(expired) > 0) {
      terminal.say(
          Copies.count(expired, "document is past its", "documents are past their")
              + " age"
              + fate(restored));
    }
  }

  /** A collection that is upserted into keeps its options, so only the target knows. */
  private String fate(Namespace restored) {
    boolean isOff =
        new Selection(List.of(restored.toString()))
            .list(target).stream()
                .anyMatch(each -> each.options().get("expiry").sameBytes(Value.FALSE));
    if (isOff) {
      return "; expiry is off until collMod {expiry: true}";
    }
    return wishes.options().has("upsert")
        ? " and will be removed; to keep them, run collMod {expiry: false} and restore again"
        : " and will be removed; --no-expiry keeps them";
  }
}
