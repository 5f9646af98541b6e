// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Reads what YAML 1.2 has beyond JSON: {@code TRUE}, {@code 0x10}, {@code +1}, {@code .5}, and
 * {@code ~} for an empty section. The library's schema for that would also change names and paths,
 * such as a set called {@code 007}.
 */
final class YamlSpellings {
  private static final Pattern TRUTH = Pattern.compile("True|TRUE|False|FALSE");
  private static final Pattern NOTHING = Pattern.compile("~|Null|NULL");
  private static final Pattern RADIX = Pattern.compile("0x\\p{XDigit}+|0o[0-7]+");
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?((0|[1-9]\\d*)(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d{1,2})?");

  private YamlSpellings() {}

  /** A file's tree with those values as JSON spells them. */
  static Node usual(Node root) {
    return usual("", root);
  }

  private static Node usual(String key, Node node) {
    if (node instanceof MappingNode map) {
      List<NodeTuple> entries = map.getValue().stream().map(each -> usual(key, each)).toList();
      return new MappingNode(map.getTag(), entries, map.getFlowStyle());
    }
    if (node instanceof SequenceNode list && key.equals(ConfigKeys.PROVIDERS)) {
      List<Node> providers = list.getValue().stream().map(each -> usual(key + ".", each)).toList();
      return new SequenceNode(list.getTag(), providers, list.getFlowStyle());
    }
    if (!(node instanceof ScalarNode value)
        || !value.isPlain()
        || !value.getTag().equals(Tag.STR)) {
      return node;
    }
    if (NOTHING.matcher(value.getValue()).matches() && ConfigKeys.isSection(key)) {
      return scalar(Tag.NULL, "null");
    }
    return ConfigKeys.mayTakeTruthOrNumber(key) ? usual(value) : node;
  }

  private static NodeTuple usual(String section, NodeTuple entry) {
    if (!(entry.getKeyNode() instanceof ScalarNode name)) {
      return entry;
    }
    String key = section.isEmpty() ? name.getValue() : section + "." + name.getValue();
    return new NodeTuple(name, usual(key, entry.getValueNode()));
  }

  private static Node usual(ScalarNode value) {
    String text = value.getValue();
    if (TRUTH.matcher(text).matches()) {
      return scalar(Tag.BOOL, text.toLowerCase(Locale.ROOT));
    }
    if (RADIX.matcher(text).matches()) {
      int radix = text.charAt(1) == 'x' ? 16 : 8;
      return scalar(Tag.INT, new BigInteger(text.substring(2), radix).toString());
    }
    if (DECIMAL.matcher(text).matches()) {
      String number = new BigDecimal(text).toPlainString();
      return scalar(number.contains(".") ? Tag.FLOAT : Tag.INT, number);
    }
    return value;
  }

  private static Node scalar(Tag tag, String text) {
    return new ScalarNode(tag, text, ScalarStyle.PLAIN);
  }

  /** A value as options take it: 0.0001, where Java would write 1.0E-4. */
  static String text(String key, Object value) {
    return value instanceof Double number
            && Double.isFinite(number)
            && ConfigKeys.mayTakeTruthOrNumber(key)
        ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
        : value.toString();
  }
}
