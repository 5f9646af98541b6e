// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** A report of the file {@code reports.txt}, as a pipeline and in SQL. */
record DashboardQuery(String collection, String name, List<BsonDocument> pipeline, String sql) {
  static List<DashboardQuery> all() throws IOException {
    try (InputStream file = DashboardQuery.class.getResourceAsStream("reports.txt")) {
      List<String> lines =
          new String(file.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .toList();
      return IntStream.range(0, lines.size() / 3)
          .mapToObj(i -> parse(lines.subList(3 * i, 3 * i + 3)))
          .toList();
    }
  }

  private static DashboardQuery parse(List<String> lines) {
    String[] title = lines.getFirst().split(": ", 2);
    List<BsonDocument> stages =
        BsonArray.parse(lines.get(1)).stream().map(BsonValue::asDocument).toList();
    return new DashboardQuery(title[0], title[1], stages, lines.get(2));
  }

  Query query() {
    return (documents, random) -> documents.aggregate(pipeline);
  }
}
