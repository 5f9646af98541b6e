// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Reads mongod's YAML format. */
final class YamlSettings {
  private static final LoadSettings SETTINGS = LoadSettings.builder().build();
  private static final String MECHANISMS = ConfigKeys.PARAMETER + "authenticationMechanisms";

  private final ConfigSettings settings;

  /** Passwords as they are written, since YAML would read 1.10 as the number 1.1. */
  private final Map<String, String> passwords = new HashMap<>();

  private YamlSettings(Path path) {
    settings = ConfigSettings.ofFile(path);
  }

  static ConfigSettings read(Path path, String text) throws IOException {
    YamlSettings reader = new YamlSettings(path);
    Object content;
    try {
      Optional<Node> root =
          new Compose(SETTINGS)
              .composeString(text)
              .map(YamlSettings::merged)
              .map(YamlSpellings::usual);
      content = new StandardConstructor(SETTINGS).constructSingleDocument(root);
      root.ifPresent(all -> reader.number("", all));
    } catch (MarkedYamlEngineException malformed) {
      throw new IOException(
          "the configuration file "
              + path
              + " is not valid YAML"
              + malformed
                  .getProblemMark()
                  .map(mark -> " in line " + (mark.getLine() + 1))
                  .orElse("")
              + ": "
              + malformed.getProblem(),
          malformed);
    } catch (YamlEngineException malformed) {
      throw new IOException(
          "the configuration file " + path + " is not valid YAML: " + malformed.getMessage(),
          malformed);
    }
    if (content instanceof Map<?, ?> map) {
      reader.flatten("", map);
    } else if (content != null) {
      throw new IOException(
          "the configuration file " + path + " must consist of keys with values, as mongod's does");
    }
    return reader.settings;
  }

  /** Joins the sections that have the same name, as mongod does. */
  private static Node merged(Node node) {
    if (!(node instanceof MappingNode map)) {
      return node;
    }
    List<NodeTuple> entries = new ArrayList<>();
    Map<String, List<NodeTuple>> sections = new HashMap<>();
    for (NodeTuple entry : map.getValue()) {
      if (entry.getKeyNode() instanceof ScalarNode name
          && entry.getValueNode() instanceof MappingNode section) {
        List<NodeTuple> content = new ArrayList<>(section.getValue());
        List<NodeTuple> first = sections.putIfAbsent(name.getValue(), content);
        if (first == null) {
          entries.add(new NodeTuple(name, withEntries(section, content)));
        } else {
          first.addAll(content);
        }
      } else {
        entries.add(entry);
      }
    }
    entries.replaceAll(each -> new NodeTuple(each.getKeyNode(), merged(each.getValueNode())));
    return withEntries(map, entries);
  }

  private static MappingNode withEntries(MappingNode map, List<NodeTuple> entries) {
    return new MappingNode(map.getTag(), entries, map.getFlowStyle());
  }

  /** Notes the line of each key, and the text of passwords. */
  private void number(String prefix, Node node) {
    if (node instanceof MappingNode map) {
      for (NodeTuple entry : map.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode name) {
          String key = ConfigKeys.usualName(prefix + name.getValue());
          name.getStartMark().ifPresent(mark -> settings.lines().put(key, mark.getLine() + 1));
          if (isPassword(key) && entry.getValueNode() instanceof ScalarNode password) {
            passwords.put(key, password.getValue());
          }
          number(key + ".", entry.getValueNode());
        }
      }
    }
  }

  private static boolean isPassword(String key) {
    return key.endsWith("Password");
  }

  private void flatten(String prefix, Map<?, ?> map) throws IOException {
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      String key = ConfigKeys.usualName(prefix + entry.getKey());
      if (entry.getValue() == null && ConfigKeys.isSection(key)) {
        // its settings are comments
        continue;
      }
      if (key.equals(ConfigKeys.PROVIDERS) && entry.getValue() instanceof List<?> providers) {
        settings.put(key, Json.write(array(key, providers)));
        continue;
      }
      Object value = single(key, entry.getValue());
      if (!(value instanceof Map<?, ?> inner)) {
        settings.put(key, passwords.getOrDefault(key, YamlSpellings.text(key, value)));
      } else if (prefix.equals(ConfigKeys.PARAMETER) || ConfigKeys.isQuery(key)) {
        settings.put(key, Json.write(document(key, inner)));
      } else {
        flatten(key + ".", inner);
      }
    }
  }

  /** A parameter whose value is a document, as the JSON text that the command line takes. */
  private Doc document(String key, Map<?, ?> fields) throws IOException {
    DocWriter into = new DocWriter();
    for (Map.Entry<?, ?> entry : fields.entrySet()) {
      String name = String.valueOf(entry.getKey());
      String inner = key + "." + name;
      if (key.equals(ConfigKeys.PROVIDERS) && entry.getValue() instanceof List<?> texts) {
        into.put(name, array(inner, texts));
        continue;
      }
      switch (single(inner, entry.getValue())) {
        case Map<?, ?> value -> into.put(name, document(inner, value));
        case Integer number -> into.put(name, number);
        case Long number -> into.put(name, number);
        case Double number -> into.put(name, number);
        case Boolean flag -> into.put(name, flag);
        case Object value -> into.put(name, value.toString());
      }
    }
    return into.build();
  }

  /** A list of documents or texts. */
  private Value array(String key, List<?> elements) throws IOException {
    DocWriter into = DocWriter.array();
    for (Object each : elements) {
      if (each instanceof Map<?, ?> fields) {
        into.add(document(key, fields));
      } else {
        into.add(single(key, each).toString());
      }
    }
    return into.buildArray();
  }

  /** Refuses a missing value or a list. */
  private Object single(String key, Object value) throws IOException {
    if (value == null) {
      throw settings.refused("gives no value for the key " + key, key, "");
    }
    if (value instanceof List<?> list) {
      if (key.equals(SecuritySetting.MEMBER_ADDRESSES.key())
          || key.equals(ConfigKeys.MEMBERS)
          || key.equals(MECHANISMS)) {
        return list.stream().map(String::valueOf).collect(Collectors.joining(","));
      }
      throw settings.refused(
          "gives a list for the key " + key,
          key,
          ", which takes a single value" + (isPassword(key) ? "" : ": " + list));
    }
    return value;
  }
}
