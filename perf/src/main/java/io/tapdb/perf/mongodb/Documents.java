// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.WriteConcern;
import com.mongodb.client.model.Updates;
import io.tapdb.document.bson.DocWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.types.ObjectId;

/** Documents of 1 KB that hardly compress: a random key, a rank below 1,000, and ten texts. */
final class Documents {
  static final Table INSERTS = Table.empty("inserts");

  static final Operation INSERT =
      (collection, random) -> {
        DocWriter writer = new DocWriter().put("_id", new ObjectId());
        write(writer, random.nextInt(), random);
        collection.insertOne(Table.raw(writer));
      };

  private static final List<String> TEXTS = IntStream.range(0, 10).mapToObj(i -> "f" + i).toList();
  private static final int TEXT_LENGTH = 90;

  private Documents() {}

  static Table table(int size, String... indexes) {
    return Table.of("documents", size, Documents::write, indexes);
  }

  static void write(DocWriter writer, int id, RandomGenerator random) {
    withTexts(TEXTS.size()).write(writer, id, random);
  }

  /** The fields of a document with only so many of the texts. */
  static Table.Fields withTexts(int count) {
    return (writer, id, random) -> {
      writer.put("key", key(id)).put("rank", random.nextInt(1000));
      TEXTS.subList(0, count).forEach(field -> writer.put(field, text(random)));
    };
  }

  static long key(int id) {
    return new SplittableRandom(~id).nextLong();
  }

  static String text(RandomGenerator random) {
    byte[] letters = new byte[TEXT_LENGTH];
    random.nextBytes(letters);
    for (int i = 0; i < letters.length; i++) {
      letters[i] = (byte) ('0' + (letters[i] & 63));
    }
    return new String(letters, StandardCharsets.US_ASCII);
  }

  /** Replaces one text of a document, and waits for the journal. */
  static Operation update(Table table) {
    WriteConcern journaled = WriteConcern.MAJORITY.withJournal(true);
    return (collection, random) ->
        collection
            .withWriteConcern(journaled)
            .updateOne(
                table.any(random),
                Updates.set(TEXTS.get(random.nextInt(TEXTS.size())), text(random)));
  }
}
