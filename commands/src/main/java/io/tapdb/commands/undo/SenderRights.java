// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.undo;

import io.tapdb.commands.definition.DefinitionPrivileges;
import io.tapdb.commands.dispatch.AccessCheck;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.undo.run.UndoRequest;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An undo reads and writes with the privileges of its sender. */
record SenderRights(Invocation invocation) implements UndoRequest.Rights {
  private static final List<Action> WRITES = List.of(Action.INSERT, Action.UPDATE, Action.REMOVE);
  private static final List<Action> LISTS =
      List.of(Action.FIND, Action.SERVER_STATUS, Action.ANY_ACTION);
  private static final List<Action> DEFINES = List.of(Action.CREATE_INDEX, Action.COLL_MOD);

  @Override
  public boolean mayRead(Namespace collection) {
    return invocation.may(Action.FIND, Resource.of(collection));
  }

  /** The list also says how much is kept, so it is for those who may read something, or monitor. */
  void checkList() {
    boolean may =
        !invocation.isRestricted()
            || invocation.identity().grants().byResource().values().stream()
                .anyMatch(actions -> LISTS.stream().anyMatch(actions::contains));
    if (!may) {
      throw new AccessCheck(invocation.identity(), invocation.database(), invocation.command())
          .refusal("may read no collection");
    }
  }

  @Override
  public void checkWrite(Namespace collection, @Nullable Doc created) {
    boolean defines = created != null;
    if (created != null && invocation.isRestricted()) {
      // a view shows what it reads
      DocWriter create = new DocWriter().put("create", collection.collection());
      create.copyAllBut(
          created, CollectionEntry.MIRROR, CollectionEntry.SOURCES, LinkOptions.WRITABLE);
      DefinitionPrivileges.ofCreate(
          new AccessCheck(invocation.identity(), collection.database(), create.build()));
    }
    for (Action action :
        Stream.concat(WRITES.stream(), defines ? DEFINES.stream() : Stream.empty()).toList()) {
      if (!invocation.may(action, Resource.of(collection))) {
        throw new AccessCheck(invocation.identity(), invocation.database(), invocation.command())
            .refusal("lacks the privilege " + action + " on " + collection);
      }
    }
  }

  @Override
  public boolean mayListConflicts(Namespace collection) {
    return WRITES.stream().allMatch(action -> invocation.may(action, Resource.of(collection)));
  }
}
