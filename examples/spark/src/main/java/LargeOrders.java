// SPDX-License-Identifier: Apache-2.0
import java.time.Instant;
import java.util.concurrent.TimeoutException;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.StreamingQuery;
import org.apache.spark.sql.streaming.StreamingQueryException;

/** Follows the change stream of the orders, and copies those of 100 pieces or more. */
public final class LargeOrders {
  private LargeOrders() {}

  public static void main(String[] arguments) throws TimeoutException, StreamingQueryException {
    SparkSession spark = SparkSession.builder().getOrCreate();
    Dataset<Row> changed =
        spark
            .readStream()
            .format("mongodb")
            .schema("_id INT, item STRING, quantity INT")
            .option("collection", "orders")
            .option("change.stream.publish.full.document.only", true)
            // for the first run; later ones go on from the checkpoint with the query's name
            .option("change.stream.startup.mode", "timestamp")
            .option(
                "change.stream.startup.mode.timestamp.start.at.operation.time",
                Instant.now().getEpochSecond())
            .load();
    StreamingQuery copying =
        changed
            .where("quantity >= 100")
            .writeStream()
            .queryName("largeOrders")
            .format("mongodb")
            .option("collection", "largeOrders")
            .start();
    System.out.println("Following the orders; Ctrl-C stops.");
    copying.awaitTermination();
  }
}
