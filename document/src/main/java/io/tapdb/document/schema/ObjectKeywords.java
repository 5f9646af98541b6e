// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.regex.RegexProgram;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** The keywords for the fields of documents. As in MongoDB, a name with dots is a path. */
final class ObjectKeywords {
  record Required(List<FieldPath> paths) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      return !value.isDocument()
          || paths.stream().noneMatch(path -> find(path, value, work).isMissing());
    }
  }

  record Property(FieldPath path, Schema schema) {}

  record Properties(List<Property> properties) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      for (Property property : properties) {
        Value found = find(property.path(), value, work);
        if (!found.isMissing() && !property.schema().accepts(found, work)) {
          return false;
        }
      }
      return true;
    }
  }

  record NamePattern(RegexProgram pattern, Schema schema) {
    boolean matches(String name, Variables work) {
      work.countStep();
      return pattern.find(Value.of(name));
    }
  }

  record PatternProperties(List<NamePattern> patterns) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      FieldCursor field = fields(value);
      while (field.next()) {
        for (NamePattern pattern : patterns) {
          if (pattern.matches(field.name(), work)
              && !pattern.schema().accepts(field.value(), work)) {
            return false;
          }
        }
      }
      return true;
    }
  }

  /** A schema for the fields that fit no name and no pattern; null if there must be none. */
  record AdditionalProperties(Set<String> names, List<NamePattern> patterns, Schema schema)
      implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      FieldCursor field = fields(value);
      while (field.next()) {
        if (!lists(field.name(), work)
            && (schema == null || !schema.accepts(field.value(), work))) {
          return false;
        }
      }
      return true;
    }

    /** Whether a field is not an additional one. */
    boolean lists(String name, Variables work) {
      return names.contains(name)
          || patterns.stream().anyMatch(pattern -> pattern.matches(name, work));
    }
  }

  /** What a document must meet if it has a field. */
  record Dependency(FieldPath path, Keyword consequence) {}

  record DependencyList(List<Dependency> dependencies) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      for (Dependency dependency : dependencies) {
        if (!find(dependency.path(), value, work).isMissing()
            && !dependency.consequence().accepts(value, work)) {
          return false;
        }
      }
      return true;
    }
  }

  private ObjectKeywords() {}

  static void parse(SchemaParser parser) {
    parser.add("required", argument -> required("required", argument, parser));
    List<Property> properties =
        entries(
            parser,
            "properties",
            (name, text) -> new Property(FieldPath.of(name), parser.schema("properties", text)));
    parser.add("properties", argument -> new Properties(properties));
    List<NamePattern> patterns =
        entries(
            parser,
            "patternProperties",
            (name, text) ->
                new NamePattern(
                    namePattern(name, parser), parser.schema("patternProperties", text)));
    parser.add("patternProperties", argument -> new PatternProperties(patterns));
    parser.add(
        "additionalProperties",
        argument ->
            new AdditionalProperties(
                new HashSet<>(entries(parser, "properties", (name, text) -> name)),
                patterns,
                parser.additional("additionalProperties", argument)));
    List<Dependency> dependencies =
        entries(
            parser,
            "dependencies",
            (name, text) -> new Dependency(FieldPath.of(name), consequence(text, parser)));
    parser.add("dependencies", argument -> new DependencyList(dependencies));
  }

  /** An invalid pattern has another code for names than for values. */
  private static RegexProgram namePattern(String pattern, SchemaParser parser) {
    try {
      return parser.regex(pattern);
    } catch (TapdbException failed) {
      throw failed.code() == QueryErrorCode.REGEX_INVALID
          ? new TapdbException(ErrorCode.BAD_VALUE, failed.getMessage())
          : failed;
    }
  }

  private static Keyword consequence(Value text, SchemaParser parser) {
    return text.isArray()
        ? required("dependencies", text, parser)
        : new LogicalKeywords.Matching(List.of(parser.schema("dependencies", text)), 1, 1);
  }

  private static Keyword required(String keyword, Value names, SchemaParser parser) {
    return new Required(parser.names(keyword, names).stream().map(FieldPath::of).toList());
  }

  /** Parses each field of the argument of a keyword; none if the schema does not have it. */
  private static <T> List<T> entries(
      SchemaParser parser, String keyword, BiFunction<String, Value, T> entry) {
    List<T> entries = new ArrayList<>();
    Value argument = parser.argument(keyword);
    if (!argument.isMissing()) {
      FieldCursor field = fields(SchemaParser.typed(keyword, argument, BsonTypes.DOCUMENT));
      while (field.next()) {
        entries.add(entry.apply(field.name(), field.value()));
      }
    }
    return entries;
  }

  private static Value find(FieldPath path, Value value, Variables work) {
    return work.meter().at(value.isDocument() ? value.doc() : Doc.EMPTY, path);
  }

  private static FieldCursor fields(Value value) {
    return (value.isDocument() ? value.doc() : Doc.EMPTY).fields();
  }
}
