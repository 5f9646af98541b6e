// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import io.tapdb.harness.load.LoadResult;
import io.tapdb.harness.load.Targets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;
import org.bson.json.JsonWriterSettings;

/** The results of a run: printed lines for people, and a JSON document for programs. */
public final class Report {
  private final String name;
  private final Path json;
  private final Targets targets;
  private final List<Document> findings = new ArrayList<>();
  private final Document facts = new Document();

  /**
   * An empty report.
   *
   * @param name name of the benchmark
   * @param json file to write, or null
   */
  public Report(String name, Path json) {
    this(name, json, new Targets(false));
  }

  Report(String name, Path json, Targets targets) {
    this.name = name;
    this.json = json;
    this.targets = targets;
  }

  /** The targets that the results are compared with. */
  public Targets targets() {
    return targets;
  }

  public void line(String text) {
    System.out.println(text);
  }

  public LoadResult add(LoadResult measured) {
    line(measured.toString());
    findings.add(measured.toDocument());
    return measured;
  }

  /** A result with its own fields. */
  public void add(Document finding) {
    findings.add(finding);
  }

  /** A fact about the run, or a value derived from its results. */
  public void fact(String key, Object value) {
    facts.append(key, value);
  }

  /** Prints which targets were met, closes the report, and returns the exit code. */
  public int conclude() throws IOException {
    if (!targets.lines().isEmpty()) {
      line("targets");
      targets.lines().forEach(this::line);
    }
    close();
    return targets.exitCode();
  }

  /** Writes the JSON document, if requested. */
  public void close() throws IOException {
    if (json != null) {
      Document all =
          new Document("benchmark", name)
              .append("java", Runtime.version().toString())
              .append("cores", Runtime.getRuntime().availableProcessors())
              .append("facts", facts)
              .append("findings", findings);
      if (!targets.lines().isEmpty()) {
        all.append("targets", targets.toDocuments());
      }
      Files.writeString(json, all.toJson(JsonWriterSettings.builder().indent(true).build()) + "\n");
      line("written to " + json);
    }
  }
}
