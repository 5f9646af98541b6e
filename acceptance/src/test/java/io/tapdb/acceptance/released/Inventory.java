// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapReadPreference;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.bson.Document;
import org.bson.RawBsonDocument;

/**
 * The content of a node: for each collection and view its options, the number of documents, two
 * hashes of them, and the indexes with the number of documents that each finds.
 */
final class Inventory {
  private static final Set<String> OWN = Set.of("admin", "config", "local");

  private static final String COUNTED = "documentsByThisIndex";

  /**
   * The number for an index that cannot be a hint, and for values missing in others' inventories.
   */
  private static final Integer NOT_COUNTED = -1;

  private Inventory() {}

  static Document take(TapClient client) {
    Document inventory = new Document();
    for (String name : client.listDatabaseNames().stream().sorted().toList()) {
      if (!OWN.contains(name)) {
        add(client, name, namespace -> !namespace.contains(".system."), inventory);
      }
    }
    return inventory;
  }

  /** The same for some collections of the database {@code local}. */
  static Document ofLocal(TapClient client, Set<String> namespaces) {
    Document inventory = new Document();
    add(client, "local", namespaces::contains, inventory);
    return inventory;
  }

  private static void add(TapClient client, String name, Predicate<String> wanted, Document to) {
    TapDatabase database =
        client.database(name).withReadPreference(TapReadPreference.SECONDARY_PREFERRED);
    Document hashes = database.runCommand(new Document("dbHash", 1));
    for (Document each : listed(database, new Document("listCollections", 1))) {
      String namespace = name + "." + each.getString("name");
      if (wanted.test(namespace)) {
        // as it is read from a file, where small numbers have one type
        to.append(namespace, Document.parse(collection(database, each, hashes).toJson()));
      }
    }
  }

  /** Fails with the name of the first collection that differs. */
  static void compare(Document found, Document before) {
    assertThat(found.keySet()).isEqualTo(before.keySet());
    for (String name : found.keySet()) {
      Document now = found.get(name, Document.class);
      Document then = before.get(name, Document.class);
      now.keySet().retainAll(then.keySet());
      forgetWhatWasNotCounted(now, then);
      renameCollationVersions(then);
      assertThat(now).as(name).isEqualTo(then);
      assertThat(keys(now)).as("keys of the indexes of " + name).isEqualTo(keys(then));
    }
  }

  /** Up to 0.6.0, collations were listed with a version that MongoDB refuses in a dump. */
  private static void renameCollationVersions(Document part) {
    if (part.get("collation") instanceof Document collation) {
      collation.replace("version", "79.1", "57.1");
    }
    for (Object inner : part.values()) {
      if (inner instanceof Document document) {
        renameCollationVersions(document);
      }
    }
  }

  private static void forgetWhatWasNotCounted(Document now, Document then) {
    Document indexes = now.get("indexes", new Document());
    then.get("indexes", new Document())
        .forEach(
            (name, index) -> {
              boolean counted = !NOT_COUNTED.equals(((Document) index).get(COUNTED));
              if (!counted && indexes.containsKey(name)) {
                indexes.get(name, Document.class).append(COUNTED, NOT_COUNTED);
              }
            });
  }

  /** The keys of all indexes as text, because the order of their fields matters. */
  private static Map<String, String> keys(Document collection) {
    Map<String, String> keys = new TreeMap<>();
    Document indexes = collection.get("indexes", new Document());
    indexes
        .keySet()
        .forEach(
            each ->
                keys.put(
                    each, indexes.get(each, Document.class).get("key", Document.class).toJson()));
    return keys;
  }

  private static List<Document> listed(TapDatabase database, Document command) {
    Document cursor = database.runCommand(command).get("cursor", Document.class);
    return cursor.getList("firstBatch", Document.class);
  }

  private static Document collection(TapDatabase database, Document listed, Document hashes) {
    String name = listed.getString("name");
    TapCollection<RawBsonDocument> all = database.collection(name).withRaw();
    boolean capped = listed.get("options", Document.class).getBoolean("capped", false);
    MessageDigest digest = digest();
    int count = 0;
    for (RawBsonDocument each : all.find().sort(new Document(capped ? "$natural" : "_id", 1))) {
      digest.update(bytes(each));
      count++;
    }
    Document content =
        new Document("count", count)
            .append("sha256OfDocuments", HexFormat.of().formatHex(digest.digest()))
            .append("options", listed.get("options"));
    if (listed.getString("type").equals("view")) {
      return content;
    }
    Document indexes = new Document();
    for (Document index : listed(database, new Document("listIndexes", name))) {
      String called = index.getString("name");
      indexes.append(called, index.append(COUNTED, countBy(all, called)));
    }
    return content
        .append("dbHash", hashes.get("collections", Document.class).getString(name))
        .append("indexes", indexes);
  }

  private static ByteBuffer bytes(RawBsonDocument document) {
    return document.getByteBuffer().asNIO();
  }

  private static int countBy(TapCollection<RawBsonDocument> collection, String index) {
    int count = 0;
    try {
      for (RawBsonDocument each : collection.find().hint(index)) {
        count += each.isEmpty() ? 0 : 1;
      }
    } catch (TapCommandException hiddenOrSpecial) {
      return NOT_COUNTED;
    }
    return count;
  }

  private static MessageDigest digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException missing) {
      throw new AssertionError(missing);
    }
  }
}
