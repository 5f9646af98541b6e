// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.links.feed.FeedHolds;
import io.tapdb.links.run.LinkStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a replica tells its origin with each request. The origin reads it as input from outside. */
record ReplicaNote(Doc note) {
  private static final String LAST_TASK = "lastFinishedTaskId";
  private static final String POSITION = "position";
  private static final String TAKEN_OVER = "takenOver";
  private static final String LOST = "lostDocuments";
  private static final int MAX_TAKEN_OVER = 100;
  private static final int MAX_TASKS = 20;
  private static final int MAX_TASK_BYTES = 2048;

  static Doc of(
      LinkStatus status, List<String> members, List<DatabaseRole> takenOver, long lostDocuments) {
    DocWriter note =
        new DocWriter(4096)
            .put("members", String.join(",", members))
            .put("state", status.state().name())
            .put(LAST_TASK, status.row().task())
            .putTimestamp(POSITION, status.row().position().at().timestamp())
            .put(FormerPosition.FIELD, status.row().notes().get(FormerPosition.FIELD))
            .put(LOST, lostDocuments == 0 ? Value.MISSING : Value.of(lostDocuments))
            .openArray("tasks");
    for (Doc task : TaskRows.of(status, MAX_TASKS)) {
      note.add(task.length() > MAX_TASK_BYTES ? task.without("details") : task);
    }
    note.close();
    if (!takenOver.isEmpty()) {
      note.open(TAKEN_OVER);
      takenOver.stream()
          .limit(MAX_TAKEN_OVER)
          .forEach(role -> note.put(role.database(), role.generation()));
      note.close();
    }
    return note.build();
  }

  /** Whether a reader of this set's feeds is a replica. */
  static boolean isOfReplica(FeedHolds.Row reader) {
    return reader.note().has(LAST_TASK);
  }

  /** The replica for people: its set and the first of its members, or a standalone's address. */
  String label(FeedHolds.Row reader) {
    String set = reader.target().replace("/" + ClusterLink.TARGET, "");
    String members = note.get("members").isString() ? note.get("members").string() : "";
    return members.isEmpty() ? set : set + "/" + members.split(",", 2)[0];
  }

  /** Writes who the replica is and how far it has come. */
  void write(DocWriter into) {
    for (String field : List.of("members", "state", LAST_TASK, POSITION)) {
      into.put(field, note.get(field));
    }
  }

  /** The timestamp of the last entry that it has taken; 0 if it has taken none. */
  long position() {
    Value position = note.get(POSITION);
    return position.type() == BsonTypes.TIMESTAMP ? position.int64() : 0;
  }

  /** The generation of each database that it has taken over. */
  Map<String, Long> takenOver() {
    Map<String, Long> generations = new HashMap<>();
    Value listed = note.get(TAKEN_OVER);
    FieldCursor database = (listed.isDocument() ? listed.doc() : Doc.EMPTY).fields();
    while (database.next()) {
      if (database.value().isNumber()) {
        generations.put(database.name(), Numbers.toLong(database.value()));
      }
    }
    return generations;
  }

  /** How many documents its primary has saved as {@link LostWrites}. */
  long lostDocuments() {
    return note.get(LOST).isNumber() ? Numbers.toLong(note.get(LOST)) : 0;
  }

  /** Its last tasks, the newest first. */
  List<Doc> tasks() {
    List<Doc> tasks = new ArrayList<>();
    FieldCursor task = (note.get("tasks").isArray() ? note.get("tasks").doc() : Doc.EMPTY).fields();
    while (task.next()) {
      if (task.value().isDocument()) {
        tasks.add(task.value().doc());
      }
    }
    return tasks;
  }
}
