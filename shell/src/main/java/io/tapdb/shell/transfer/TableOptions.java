// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.util.List;
import picocli.CommandLine.Option;

/** Options about the layout of a table; everything not given is detected. */
final class TableOptions {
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
      paramLabel = ",|.",
      description =
          "decimal mark of a table: , as in 1.250,50 or . as in 1,250.50"
              + " (default: as in JSON, anything else is text)")
  private String decimal;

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
        || decimal != null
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

  /** The decimal mark, or null for numbers as in JSON. */
  Character decimal() {
    if (decimal != null && !decimal.equals(",") && !decimal.equals(".")) {
      throw new IllegalArgumentException("--decimal must be , or . and not '" + decimal + "'");
    }
    return decimal == null ? null : decimal.charAt(0);
  }

  /** Whether cells are read without looking for a {@link TextMark}. */
  boolean isRaw() {
    return raw;
  }

  /** The columns that are always text. */
  List<String> text() {
    return text;
  }
}
