// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Prints the file NOTICE of the packages: the works of others that they contain, with licences and
 * notices. Its arguments are the table {@code libraries}, the directory of a build, and the JDK.
 */
final class Notice {
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(.*/)?(licen[sc]e|notice|copying)(\\.(txt|md))?");

  /** The line of a standard text that stands for the copyright of each work. */
  private static final Pattern BLANK_COPYRIGHT = Pattern.compile("(?m)^Copyright.*[<\\[]year.*$");

  private final StringBuilder out = new StringBuilder();

  /** A row of the table. */
  private record Work(Pattern jars, String name, String licence, String holder, String remark) {
    static Work parse(String row) {
      String[] cells = row.split(" \\| ", -1);
      Pattern jars = Pattern.compile(cells[0].replace("*", ".*").replace(' ', '|'));
      return new Work(jars, cells[1], cells[2], cells[3], cells.length > 4 ? cells[4] : "");
    }

    boolean isIn(String jar) {
      return jars.matcher(jar.replaceFirst("-\\d.*", "")).matches();
    }
  }

  private Notice() {}

  public static void main(String[] arguments) throws IOException {
    List<Work> works =
        Files.readAllLines(Path.of(arguments[0])).stream()
            .filter(row -> !row.isBlank() && !row.startsWith("#"))
            .map(Work::parse)
            .toList();
    Path build = Path.of(arguments[1]);
    List<String> jars = foreignJars(build);
    List<String> unknown =
        jars.stream().filter(jar -> works.stream().noneMatch(work -> work.isIn(jar))).toList();
    if (!unknown.isEmpty()) {
      System.err.println("tapdb: add the licence of " + unknown + " to " + arguments[0]);
      System.exit(1);
    }
    Notice notice = new Notice();
    notice.addRuntime(Path.of(arguments[2]));
    notice.addWorks(works, jars);
    notice.addLicences(works, build.resolve("licence-texts.jar"));
    notice.addFilesOfJars(build.resolve("lib"), jars);
    System.out.writeBytes(notice.out.toString().getBytes(StandardCharsets.UTF_8));
    System.out.flush();
  }

  private static List<String> foreignJars(Path build) throws IOException {
    return Stream.of(Files.readString(build.resolve("node.classpath")).strip().split(":"))
        .map(entry -> entry.substring(entry.indexOf('/') + 1))
        .filter(jar -> !jar.startsWith("tapdb-"))
        .sorted()
        .toList();
  }

  private void addRuntime(Path jdk) throws IOException {
    Properties release = new Properties();
    try (InputStream in = Files.newInputStream(jdk.resolve("release"))) {
      release.load(in);
    }
    String sources = release.getProperty("SOURCE_REPO", "https://github.com/openjdk");
    out.append(
        """
        TapDB is under the Apache License, version 2.0. This package also contains the works of
        others that are listed here, each under its own licence.
        """);
    heading("The Java runtime");
    out.append(
        """
        OpenJDK %s, built by %s
          Licence: GPL-2.0 with the Classpath Exception
          Its licence and those of its parts are in the directory runtime/legal.
          Its sources are at %s, and with its builder.
        """
            .formatted(
                Runtime.version(), System.getProperty("java.vendor"), sources.replace("\"", "")));
    if (Files.exists(jdk.resolve("NOTICE"))) {
      out.append('\n').append(Files.readString(jdk.resolve("NOTICE")));
    }
  }

  private void addWorks(List<Work> works, List<String> jars) {
    heading("The libraries in the directory app");
    for (Work work : works) {
      List<String> containing = jars.stream().filter(work::isIn).toList();
      if (!containing.isEmpty()) {
        String remark = work.remark().isEmpty() ? "" : " (" + work.remark() + ")";
        out.append(work.name()).append("\n  Copyright ").append(work.holder());
        out.append("\n  Licence: ").append(work.licence()).append(remark).append('\n');
        containing.forEach(jar -> out.append("  In ").append(jar).append('\n'));
        out.append('\n');
      }
    }
  }

  private void addLicences(List<Work> works, Path texts) throws IOException {
    try (ZipFile zip = new ZipFile(texts.toFile())) {
      for (String licence : new TreeSet<>(works.stream().map(Work::licence).toList())) {
        ZipEntry entry = zip.getEntry("licenses/" + licence + ".txt");
        if (entry == null) {
          throw new IOException(licence + " is not the SPDX name of a licence");
        }
        heading("The licence " + licence);
        out.append(
            BLANK_COPYRIGHT
                .matcher(read(zip, entry))
                .replaceAll("Copyright (c) the holder that is named above for each work"));
      }
    }
  }

  /** Adds each text once, under the names of all files that have it. */
  private void addFilesOfJars(Path directory, List<String> jars) throws IOException {
    Map<String, List<String>> files = new LinkedHashMap<>();
    for (String jar : jars) {
      try (ZipFile zip = new ZipFile(directory.resolve(jar).toFile())) {
        for (ZipEntry entry : Collections.list(zip.entries())) {
          if (LEGAL_FILE.matcher(entry.getName()).matches()) {
            files
                .computeIfAbsent(read(zip, entry), text -> new ArrayList<>())
                .add(entry.getName() + " of " + jar);
          }
        }
      }
    }
    files.forEach(
        (text, names) -> {
          heading(String.join("\n", names));
          out.append(text);
        });
  }

  private void heading(String text) {
    String rule = "=".repeat(100);
    out.append('\n').append(rule).append('\n').append(text).append('\n');
    out.append(rule).append("\n\n");
  }

  private static String read(ZipFile zip, ZipEntry entry) throws IOException {
    try (InputStream in = zip.getInputStream(entry)) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return text.replace("\r", "").stripTrailing() + "\n";
    }
  }
}
