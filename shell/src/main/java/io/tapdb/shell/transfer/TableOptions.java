// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Options about the layout of a table; everything not given is detected. */
final class TableOptions {
  private static final Pattern DECIMAL = Pattern.compile("(?:(.*\\S.*)=)?([,.])");

  @Option(
      names = "--separator",
      paramLabel = "CHAR",
      description = "separator between the cells of a table, such as ; or tab (default: detected)")
  private String separator;

  @Option(
      names = "--skip-lines",
      paramLabel = "N",
      description = "number of lines above the header line of a table (default: detected)")
  private Integer skipLines;

  @Option(
      names = "--fields",
      paramLabel = "NAME,...",
      split = ",",
      hideParamSyntax = true,
      description = "column names, for a table without a header line")
  private List<String> fields = List.of();

  @Option(
      names = "--decimal",
      paramLabel = "[NAME=],|.",
      description =
          "decimal mark of a table, or of one column: , as in 1.250,50 or . as in 1,250.50;"
              + " may be repeated (default: detected)")
  private List<String> decimals = List.of();

  @Option(
      names = "--text",
      paramLabel = "NAME,...",
      split = ",",
      hideParamSyntax = true,
      description = "columns of a table that are always text")
  private List<String> text = List.of();

  @Option(
      names = "--raw",
      description = "keeps the ' that export writes in front of text such as =1+1 or -5")
  private boolean raw;

  /** Creates options as the command line would. */
  static TableOptions of(String... arguments) {
    TableOptions options = new TableOptions();
    new picocli.CommandLine(options).parseArgs(arguments);
    return options;
  }

  /** Whether any option is given. */
  boolean isUsed() {
    return separator != null
        || skipLines != null
        || !fields.isEmpty()
        || !decimals.isEmpty()
        || !text.isEmpty()
        || raw;
  }

  /** The separator, or null to detect it. */
  Character separator() {
    if (separator == null) {
      return null;
    }
    if (separator.equals("\\t") || separator.equalsIgnoreCase("tab")) {
      return '\t';
    }
    if (separator.length() != 1 || "\"\r\n".contains(separator)) {
      throw new IllegalArgumentException(
          "--separator must be one character or tab, not '" + separator + "'");
    }
    return separator.charAt(0);
  }

  /** Number of lines above the header, or null to detect it. */
  Integer skipLines() {
    if (skipLines != null && skipLines < 0) {
      throw new IllegalArgumentException("--skip-lines must be a number from 0");
    }
    return skipLines;
  }

  /** The column names; empty if the table has a header. */
  List<String> fields() {
    return fields;
  }

  /** The decimal mark of the whole table, or null to detect it. */
  Notation decimal() {
    return decimals().get("");
  }

  /** The decimal marks of single columns, which have to be among those of the table. */
  Map<String, Notation> decimals(List<String> columns) {
    Map<String, Notation> marks = decimals();
    marks.remove("");
    marks.keySet().forEach(name -> column("--decimal", name, columns));
    return marks;
  }

  /** The decimal marks by column; that of the table has the empty name. */
  private Map<String, Notation> decimals() {
    Map<String, Notation> marks = new LinkedHashMap<>();
    for (String given : decimals) {
      Matcher parts = DECIMAL.matcher(given);
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "--decimal must be , or . or the same after NAME=, and not '" + given + "'");
      }
      Notation mark = parts.group(2).equals(",") ? Notation.COMMA : Notation.POINT;
      Notation before = marks.put(parts.group(1) == null ? "" : parts.group(1).strip(), mark);
      if (before != null && before != mark) {
        throw new IllegalArgumentException("--decimal " + given + " contradicts an earlier one");
      }
    }
    return marks;
  }

  /** Whether cells are read without looking for a {@link TextMark}. */
  boolean isRaw() {
    return raw;
  }

  /** The columns that are always text, which have to be among those of the table. */
  Set<String> text(List<String> columns) {
    return text.stream()
        .map(name -> column("--text", name.strip(), columns))
        .collect(Collectors.toSet());
  }

  private static String column(String option, String name, List<String> columns) {
    if (name.isEmpty() || !columns.contains(name)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s names '%s', which is no column; there are %s",
              option,
              name,
              String.join(", ", columns)));
    }
    return name;
  }
}
