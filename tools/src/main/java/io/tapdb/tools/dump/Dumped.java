// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.tools.definitions.DefinitionJson;
import io.tapdb.tools.definitions.Endpoint;
import io.tapdb.tools.definitions.Listed;
import java.io.IOException;
import java.util.List;

/**
 * The definition of a collection or view in a dump.
 *
 * @param indexes those that do not come with the collection
 */
public record Dumped(Listed listed, List<Doc> indexes) {

  /** Begins the names under which the dump of one database has its users and roles. */
  private static final String OF_ADMIN = "$admin.";

  static Dumped of(Namespace namespace, Doc options) {
    return new Dumped(new Listed(namespace, options), List.of());
  }

  /**
   * Reads the metadata of a collection.
   *
   * @param name holds unless the metadata have one: the name of a file may be shortened
   * @param where what the metadata are called in an error
   */
  static Dumped parse(Namespace name, byte[] json, String where) throws IOException {
    try {
      Doc metadata = DefinitionJson.parse(json);
      Value full = metadata.get("collectionName");
      Value options = metadata.get("options");
      List<Doc> indexes = Endpoint.documents(metadata.get("indexes"));
      if (!(options.isNullish() || options.isDocument())
          || !indexes.stream().allMatch(index -> index.get("name").isString())) {
        throw new IOException(
            where + " is damaged: it must have a document of options, and indexes with names");
      }
      Listed listed =
          new Listed(
              full.isString() ? new Namespace(name.database(), full.string()) : name,
              options.isDocument() ? options.doc() : Doc.EMPTY);
      return new Dumped(listed, listed.secondary(indexes));
    } catch (TapdbException malformed) {
      throw new IOException(where + " is damaged: " + malformed.getMessage(), malformed);
    }
  }

  /** What a name in a dump stands for. */
  static Namespace named(String database, String collection) {
    return collection.startsWith(OF_ADMIN)
        ? new Namespace("admin", collection.substring(OF_ADMIN.length()))
        : new Namespace(database, collection);
  }

  public Namespace namespace() {
    return listed.namespace();
  }

  public boolean isTimeSeries() {
    return listed.options().has("timeseries");
  }

  /** The stream that has its documents. */
  Namespace stream() {
    return isTimeSeries() && !namespace().isBuckets() ? namespace().buckets() : namespace();
  }

  /** What is created for it: a copy follows no origin. */
  public Listed as(Namespace name) {
    return new Listed(name, LinkOptions.without(listed.options()));
  }
}
