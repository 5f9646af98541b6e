// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The text of a file of the kernel. One that is absent or cannot be read has no lines. */
record KernelFile(List<String> lines) {
  private static final Pattern SPACE = Pattern.compile("\\s+");

  static KernelFile read(Path path) {
    try {
      // names of processes and paths may hold any bytes
      return new KernelFile(new String(Files.readAllBytes(path), UTF_8).lines().toList());
    } catch (IOException absent) {
      return new KernelFile(List.of());
    }
  }

  static List<String> words(String line) {
    return List.of(SPACE.split(line.strip(), -1));
  }

  /** The words of the first line. */
  List<String> words() {
    return lines.isEmpty() ? List.of() : words(lines.getFirst());
  }

  /** The words of the line that begins with that one. */
  List<String> line(String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key))
        .map(KernelFile::words)
        .filter(words -> words.getFirst().equals(key))
        .findFirst()
        .orElse(List.of());
  }

  /** The number that follows a key. */
  OptionalLong number(String key) {
    return number(line(key), 1);
  }

  /** One of some words; empty unless it is a number that is not negative. */
  static OptionalLong number(List<String> words, int place) {
    try {
      long number = place < words.size() ? Long.parseLong(words.get(place)) : -1;
      return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
    } catch (NumberFormatException other) {
      return OptionalLong.empty();
    }
  }

  /** Of a file of pressure stall information: for how long some task was stalled. */
  OptionalLong stalledMicros() {
    String total = "total=";
    return number(
        line("some").stream()
            .filter(word -> word.startsWith(total))
            .map(word -> word.substring(total.length()))
            .toList(),
        0);
  }
}
