// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.demo;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import java.util.Locale;
import java.util.stream.IntStream;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.codecs.BsonDocumentCodec;

/** Makes a wrong update, writes on, and takes only the wrong one back. */
record UndoPart(DemoOutput story, TapClient client) {
  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();
  private static final int INVOICES = 5000;
  private static final int PAID = 5;

  void run() {
    TapCollection<BsonDocument> invoices = client.database().collection("invoices", CODEC);
    invoices.insertMany(IntStream.range(0, INVOICES).mapToObj(UndoPart::invoice).toList());

    story.startStep("Make a mistake: set the price of invoices to 0, and forget the filter");
    long wrong =
        invoices
            .updateMany(new BsonDocument(), BsonDocument.parse("{$set: {price: 0}}"))
            .modifiedCount();
    invoices.updateMany(
        BsonDocument.parse("{_id: {$lt: " + PAID + "}}"),
        BsonDocument.parse("{$set: {paid: true}}"));
    story.result(
        String.format(
            Locale.ROOT, "%,d prices are lost, and %d invoices are paid afterwards", wrong, PAID));

    story.startStep("Undo it without a backup, as tapdb undo does");
    undoNewestStatement();
    long right =
        invoices.countDocuments(
            BsonDocument.parse("{$expr: {$eq: ['$price', {$add: ['$_id', 1]}]}}"));
    long paid = invoices.countDocuments(BsonDocument.parse("{paid: true}"));
    DemoFailure.unless(right == INVOICES, "only " + right + " prices are back");
    DemoFailure.unless(paid == PAID, "the undo has lost a later write");
    story.result(
        String.format(
            Locale.ROOT, "all %,d prices are back, and %d invoices are still paid", right, paid));
  }

  private static BsonDocument invoice(int id) {
    return new BsonDocument("_id", new BsonInt32(id)).append("price", new BsonInt32(id + 1));
  }

  private void undoNewestStatement() {
    BsonDocument list = admin(BsonDocument.parse("{listUndo: 1, limit: 1}"));
    DemoFailure.unless(!list.getArray("statements").isEmpty(), "the mistake is not listed");
    BsonDocument mistake = list.getArray("statements").getFirst().asDocument();
    BsonString id = mistake.getString("id");
    story.result("listed as " + id.getValue() + ": " + mistake.getString("what").getValue());
    var unused = admin(new BsonDocument("undo", id).append("apply", BsonBoolean.TRUE));
  }

  private BsonDocument admin(BsonDocument command) {
    return client.database("admin").runCommand(command, CODEC);
  }
}
