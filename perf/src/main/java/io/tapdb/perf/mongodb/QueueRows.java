// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.FindOneAndUpdateOptions;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import io.tapdb.document.bson.DocWriter;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.random.RandomGenerator;
import org.bson.RawBsonDocument;
import org.bson.types.ObjectId;

/** A queue of 1,000 waiting jobs on one node, which leaves ever more deleted keys in its index. */
final class QueueRows {
  private static final int THREADS = 8;
  private static final double EARLY_SECONDS = 30;
  private static final String WAITING = "waiting";

  private static final Table JOBS = Table.of("jobs", 1000, QueueRows::job, "{state: 1, due: 1}");

  private QueueRows() {}

  static Group group(Settings settings) {
    Group group = new Group("queue", 1, settings);
    double late = settings.queueSeconds();
    double early = Math.min(EARLY_SECONDS, late / 2);
    Row first = row(group, "early", early).paced(settings.steadyAfter(early));
    row(group, "late", late)
        .paced(settings.steadyAfter(late - early))
        .against(first, OptionalDouble.of(1));
    return group;
  }

  private static Row row(Group group, String when, double seconds) {
    String work = String.format(Locale.ROOT, "%s, after %.0f s", when, seconds);
    return group.write(work, JOBS, THREADS, QueueRows::addTakeAndDelete).withGoal(1.5);
  }

  private static DocWriter job(DocWriter writer, long due, RandomGenerator random) {
    return writer.put("state", WAITING).putDate("due", due).put("task", Documents.text(random));
  }

  private static void addTakeAndDelete(
      MongoCollection<RawBsonDocument> jobs, RandomGenerator random) {
    jobs.insertOne(
        Table.raw(
            job(new DocWriter().put("_id", new ObjectId()), System.currentTimeMillis(), random)));
    RawBsonDocument taken =
        jobs.findOneAndUpdate(
            Filters.eq("state", WAITING),
            Updates.set("state", "running"),
            new FindOneAndUpdateOptions().sort(Sorts.ascending("due")));
    jobs.deleteOne(Filters.eq(taken.get("_id")));
  }
}
