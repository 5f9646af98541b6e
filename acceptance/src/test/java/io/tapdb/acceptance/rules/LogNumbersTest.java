// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Source;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Goal: each log id belongs to one message, so that a search for it finds nothing else. */
class LogNumbersTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  private static final Pattern NUMBER = Pattern.compile("int LOG_\\w+ = (\\d+);");

  @Test
  void eachIdBelongsToOneMessage() throws IOException {
    Map<String, List<String>> places = new TreeMap<>();
    for (Source source : Source.under(ROOT)) {
      if (source.isMain()) {
        NUMBER
            .matcher(source.text())
            .results()
            .map((MatchResult found) -> found.group(1))
            .forEach(id -> places.computeIfAbsent(id, any -> new ArrayList<>()).add(source.path()));
      }
    }
    assertThat(places).hasSizeGreaterThan(40);
    assertThat(places).allSatisfy((id, files) -> assertThat(files).hasSize(1));
  }
}
