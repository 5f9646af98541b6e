// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.List;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/** Reduces oplog entries to what their readers rely on: kind, namespace and operation. */
final class OplogShapes {
  private OplogShapes() {}

  static BsonValue of(List<BsonDocument> entries) {
    BsonValue shapes =
        Values.rewritten(
            new BsonArray(
                entries.stream().flatMap(OplogShapes::unbatched).map(OplogShapes::shape).toList()),
            OplogShapes::comparable);
    // MongoDB drops the collections of a database in the order of their UUIDs
    boolean dropsAll =
        entries.stream().anyMatch(each -> each.getDocument("o").containsKey("dropDatabase"));
    return dropsAll ? Values.withSortedElements(shapes) : shapes;
  }

  /** The options of an index have no order, and the collection of {@code $out} has no set name. */
  private static BsonValue comparable(BsonValue value) {
    if (value instanceof BsonDocument index && index.containsKey("v") && index.containsKey("key")) {
      return Values.withSortedFields(index);
    }
    return value instanceof BsonString text
        ? new BsonString(text.getValue().replaceFirst("(tmp\\.agg_out\\.).*", "$1"))
        : value;
  }

  /** MongoDB logs the documents of an insert together, as an entry that is no transaction. */
  private static Stream<BsonDocument> unbatched(BsonDocument entry) {
    boolean isTransaction = entry.containsKey("txnNumber") && !entry.containsKey("multiOpType");
    List<BsonDocument> inner = operations(entry);
    boolean isBatch =
        !inner.isEmpty() && inner.stream().allMatch(each -> text(each, "op").equals("i"));
    return isBatch && !isTransaction ? inner.stream() : Stream.of(entry);
  }

  private static List<BsonDocument> operations(BsonDocument entry) {
    return text(entry, "op").equals("c")
        ? entry.getDocument("o").getArray("applyOps", new BsonArray()).stream()
            .map(BsonValue::asDocument)
            .toList()
        : List.of();
  }

  private static BsonDocument shape(BsonDocument entry) {
    BsonDocument shape = new BsonDocument("op", entry.get("op")).append("ns", entry.get("ns"));
    List<BsonDocument> inner = operations(entry);
    if (!inner.isEmpty()) {
      return shape.append(
          "applyOps", new BsonArray(inner.stream().map(OplogShapes::shape).toList()));
    }
    // whether an update is logged as a difference or as a document is the server's choice
    String field = text(entry, "op").equals("u") ? "o2" : "o";
    return shape.append(field, entry.get(field));
  }

  private static String text(BsonDocument entry, String field) {
    return entry.getString(field, new BsonString("")).getValue();
  }
}
