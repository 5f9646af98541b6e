// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.stream;

import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/**
 * What a change stream is about.
 *
 * @param database its database; {@code admin} for the whole set
 * @param collection its collection; empty for all
 * @param options fields of {@code $changeStream}
 * @param stages further stages
 */
public record StreamTarget(
    String database, String collection, Document options, List<Document> stages) {
  private static final String ADMIN = "admin";

  /** The changes of a collection. */
  public static StreamTarget collection(String database, String collection) {
    return new StreamTarget(database, collection, new Document(), List.of());
  }

  /** The changes of a database. */
  public static StreamTarget database(String database) {
    return collection(database, "");
  }

  /** The changes of all databases. */
  public static StreamTarget everything() {
    return database(ADMIN).with("allChangesForCluster", true);
  }

  /** This target with one more option. */
  public StreamTarget with(String option, Object value) {
    return new StreamTarget(
        database, collection, new Document(options).append(option, value), stages);
  }

  /** This target with a further stage. */
  public StreamTarget then(Document stage) {
    List<Document> more = new ArrayList<>(stages);
    more.add(stage);
    return new StreamTarget(database, collection, options, more);
  }

  /** This target, resumed after a place that another stream has reached. */
  public StreamTarget after(Document place) {
    return with("resumeAfter", place);
  }

  /** The command that opens the stream. */
  Document aggregate() {
    List<Document> pipeline = new ArrayList<>();
    pipeline.add(new Document("$changeStream", options));
    pipeline.addAll(stages);
    return new Document("aggregate", collection.isEmpty() ? 1 : collection)
        .append("pipeline", pipeline)
        .append("cursor", new Document());
  }
}
