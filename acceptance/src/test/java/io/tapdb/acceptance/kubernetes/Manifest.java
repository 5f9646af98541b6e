// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A Kubernetes object, or a part of one, whose value is null if it is missing. */
record Manifest(Object value) {
  /** The documents of a YAML text, as a list. */
  static Manifest parse(String yaml) {
    List<Object> all = new ArrayList<>();
    new Load(LoadSettings.builder().build()).loadAllFromString(yaml).forEach(all::add);
    return new Manifest(all);
  }

  /** The part at a path of keys and indexes, separated by slashes. */
  Manifest at(String path) {
    Object found = value;
    for (String step : path.split("/")) {
      if (found instanceof List<?> list) {
        found = list.get(Integer.parseInt(step));
      } else {
        found = found instanceof Map<?, ?> map ? map.get(step) : null;
      }
    }
    return new Manifest(found);
  }

  boolean has(String path) {
    return at(path).value != null;
  }

  String text(String path) {
    assertThat(has(path)).as("%s in %s", path, value).isTrue();
    return at(path).toString();
  }

  int number(String path) {
    return Integer.parseInt(text(path));
  }

  List<Manifest> items() {
    return value instanceof List<?> list ? list.stream().map(Manifest::new).toList() : List.of();
  }

  /** The first item with that text at a path. */
  Manifest where(String path, String text) {
    return items().stream()
        .filter(item -> item.at(path).toString().equals(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no item has the " + path + " " + text));
  }

  String json() {
    Document fields = new Document();
    ((Map<?, ?>) value).forEach((key, field) -> fields.put(key.toString(), field));
    return fields.toJson();
  }

  @Override
  public String toString() {
    return String.valueOf(value);
  }
}
