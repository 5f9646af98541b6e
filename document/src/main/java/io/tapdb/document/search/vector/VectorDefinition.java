// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.vector;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.SearchDefinition;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The definition of an index of the type {@code vectorSearch}.
 *
 * @param filterPaths the paths whose values the index holds for filters
 * @param nestedRoot the path of an array whose documents have a vector each, or null
 * @param storesSource whether a query may ask for {@code returnStoredSource}
 */
public record VectorDefinition(
    List<VectorField> vectors, List<String> filterPaths, String nestedRoot, boolean storesSource)
    implements SearchDefinition {
  private static final int MAX_FIELDS = 1000;

  public static VectorDefinition parse(Doc definition) {
    Options options = new Options("the definition", definition);
    options.only("fields", "nestedRoot", "storedSource", "numPartitions");
    if (options.has("numPartitions")) {
      options.integer("numPartitions", 1, 4);
    }
    List<Value> fields = options.elements("fields");
    if (fields.size() > MAX_FIELDS) {
      throw options.wrong("fields", "has more than " + MAX_FIELDS + " elements");
    }
    Map<String, VectorField> vectors = new LinkedHashMap<>();
    Set<String> filterPaths = new LinkedHashSet<>();
    for (Value each : fields) {
      Options field = Options.in("an element of fields", each);
      boolean isVector = isVector(field);
      String path = field.path("path");
      if (!isVector) {
        field.only("type", "path");
        filterPaths.add(path);
      } else if (vectors.put(path, vector(path, field)) != null) {
        throw options.wrong("fields", "has the vector field " + path + " twice");
      }
    }
    if (vectors.isEmpty()) {
      throw options.wrong("fields", "needs an element of the type vector");
    }
    VectorDefinition parsed =
        new VectorDefinition(
            List.copyOf(vectors.values()),
            List.copyOf(filterPaths),
            options.has("nestedRoot") ? options.path("nestedRoot") : null,
            storesSource(options));
    if (parsed.nestedRoot != null && vectors.keySet().stream().noneMatch(parsed::isNested)) {
      throw new TapdbException(
          ErrorCode.COMMAND_FAILED,
          "the nestedRoot " + parsed.nestedRoot + " begins the path of no vector field");
    }
    return parsed;
  }

  private static boolean isVector(Options field) {
    String type = field.string("type");
    if (type.equals("autoEmbed") || type.equals("text")) {
      throw Options.mistake(
          "the field type "
              + type
              + " needs a hosted embedding model, which TapDB does not call;"
              + " store vectors, and index them with the type vector");
    }
    return field.word("type", "vector", "filter").equals("vector");
  }

  private static VectorField vector(String path, Options field) {
    Options named = new Options("the vector field " + path, field.doc().without("path"));
    return VectorField.parse(path, named, "numDimensions");
  }

  private static boolean storesSource(Options definition) {
    if (!definition.has("storedSource")
        || definition.required("storedSource").sameBytes(Value.FALSE)) {
      return false;
    }
    Options stored = definition.options("storedSource").only("include", "exclude");
    if (stored.has("include") == stored.has("exclude")) {
      throw definition.wrong("storedSource", "needs either include or exclude");
    }
    String list = stored.has("include") ? "include" : "exclude";
    if (!stored.elements(list).stream().allMatch(Value::isString)) {
      throw stored.wrong(list, "must have only strings");
    }
    return true;
  }

  /** Whether a path leads into the documents at the {@link #nestedRoot}. */
  public boolean isNested(String path) {
    return nestedRoot != null && path.startsWith(nestedRoot + ".");
  }

  @Override
  public boolean reads(String field) {
    return vectors.stream().anyMatch(vector -> begins(vector.path(), field))
        || filterPaths.stream().anyMatch(path -> begins(path, field));
  }

  private static boolean begins(String path, String field) {
    return path.startsWith(field)
        && (path.length() == field.length() || path.charAt(field.length()) == '.');
  }
}
