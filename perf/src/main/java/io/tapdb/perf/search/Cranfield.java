// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The Cranfield collection of abstracts. Documents and queries are numbered by their places, from
 * 0.
 *
 * @param relevant the documents that answer each query
 */
record Cranfield(
    List<String> documents, List<String> queries, Map<Integer, Set<Integer>> relevant) {
  static Cranfield in(Path directory) throws IOException {
    Map<Integer, Set<Integer>> relevant = new HashMap<>();
    for (String line : Files.readAllLines(directory.resolve("cranqrel"))) {
      String[] columns = line.strip().split(" +", -1);
      // the grade -1 marks the paper from which the question was taken
      if (columns.length == 3 && Integer.parseInt(columns[2]) > 0) {
        relevant
            .computeIfAbsent(Integer.parseInt(columns[0]) - 1, query -> new HashSet<>())
            .add(Integer.parseInt(columns[1]) - 1);
      }
    }
    return new Cranfield(
        texts(directory.resolve("cran.all.1400")), texts(directory.resolve("cran.qry")), relevant);
  }

  /** The sections {@code .W} of a file whose entries begin with {@code .I}. */
  private static List<String> texts(Path file) throws IOException {
    List<StringBuilder> texts = new ArrayList<>();
    boolean inText = false;
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(".I ")) {
        texts.add(new StringBuilder());
        inText = false;
      } else if (line.strip().equals(".W")) {
        inText = true;
      } else if (inText) {
        texts.getLast().append(line).append(' ');
      }
    }
    return texts.stream().map(StringBuilder::toString).toList();
  }

  /** The mean nDCG of the top ten, in which every relevant document has the same gain. */
  double ndcg(Search search) {
    double sum = 0;
    for (Map.Entry<Integer, Set<Integer>> query : relevant.entrySet()) {
      List<Integer> found = search.top(query.getKey());
      double gained = 0;
      double ideal = 0;
      for (int rank = 0; rank < Search.TOP; rank++) {
        double gain = 1 / Math.log(rank + 2.0);
        gained += rank < found.size() && query.getValue().contains(found.get(rank)) ? gain : 0;
        ideal += rank < query.getValue().size() ? gain : 0;
      }
      sum += gained / ideal;
    }
    return sum / relevant.size();
  }
}
