// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options about the layout of a table; everything not given is detected. */
final class TableOptions {
  private static final Pattern DECIMAL = Pattern.compile("(?:(.*\\S.*)=)?([,.])");
  private static final Set<String> SOURCES_OF_NAMES =
      Set.of("--headerline", "--fields", "--fieldFile");

  @Spec private CommandSpec own;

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
      names = "--headerline",
      description = "the first line of a table names its columns (default: detected)")
  private boolean hasHeaderLine;

  @Option(
      names = "--fields",
      paramLabel = "NAME,...",
      split = ",",
      hideParamSyntax = true,
      description = "column names, for a table without a header line")
  private List<String> fields = List.of();

  @Option(
      names = "--fieldFile",
      paramLabel = "FILE",
      description = "the same from a file, with one column a line")
  private Path fieldFile;

  @Option(
      names = "--columnsHaveTypes",
      description =
          "each column is named NAME.TYPE(), with auto(), binary(base32|base64|hex), boolean(),"
              + " date(LAYOUT), date_go(LAYOUT), date_ms(LAYOUT), date_oracle(LAYOUT), decimal(),"
              + " double(), int32(), int64() or string()")
  private boolean hasTypes;

  @Option(
      names = "--parseGrace",
      paramLabel = "autoCast|skipField|skipRow|stop",
      converter = ParseGrace.ByName.class,
      description = "what to do with a cell that does not fit its type (default: stop)")
  private ParseGrace grace = ParseGrace.STOP;

  @Option(names = "--ignoreBlanks", description = "leaves out the fields of all empty cells")
  private boolean ignoresBlanks;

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

  /**
   * Checks the options against each other and the type of the file, and reads {@code --fieldFile}.
   *
   * @throws IllegalArgumentException if they do not go together
   */
  void prepareFor(FileType type) throws IOException {
    List<String> used =
        own.options().stream()
            .filter(option -> !option.originalStringValues().isEmpty())
            .map(OptionSpec::longestName)
            .toList();
    if (!used.isEmpty() && !type.isTable()) {
      throw new IllegalArgumentException(
          "options such as " + used.getFirst() + " need a table (--type csv)");
    }
    List<String> sources = used.stream().filter(SOURCES_OF_NAMES::contains).toList();
    if (sources.size() > 1) {
      throw new IllegalArgumentException(
          String.join(" and ", sources)
              + " each name the columns, so give only one; --skip-lines 1 passes over a header line");
    }
    if (type == FileType.TSV && separator == null) {
      separator = "tab";
    }
    if (fieldFile != null) {
      fields = linesOf(fieldFile);
    } else if (hasTypes) {
      fields = TypedColumn.rejoined(fields);
    }
  }

  private static List<String> linesOf(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IllegalArgumentException("--fieldFile " + file + " is a directory");
    }
    try (InputStream bytes = new ByteArrayInputStream(Files.readAllBytes(file))) {
      byte[] text = TextInput.open(bytes, null, note -> {}).readAllBytes();
      List<String> lines =
          new String(text, StandardCharsets.UTF_8).lines().filter(line -> !line.isBlank()).toList();
      if (lines.isEmpty()) {
        throw new IllegalArgumentException("--fieldFile " + file + " names no column");
      }
      return lines;
    }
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

  /** The option that has given {@link #fields}. */
  String fieldsOption() {
    return fieldFile == null ? "--fields" : "--fieldFile";
  }

  /** Whether the user has said that no title stands above the header. */
  boolean hasHeaderLine() {
    return hasHeaderLine;
  }

  boolean hasTypes() {
    return hasTypes;
  }

  ParseGrace grace() {
    return grace;
  }

  boolean ignoresBlanks() {
    return ignoresBlanks;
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
