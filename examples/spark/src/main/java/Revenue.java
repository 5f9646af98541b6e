// SPDX-License-Identifier: Apache-2.0
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.sum;

import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/** Reads the orders in partitions, and writes the revenue of each item back. */
public final class Revenue {
  private Revenue() {}

  public static void main(String[] arguments) {
    SparkSession spark = SparkSession.builder().getOrCreate();
    Dataset<Row> orders = spark.read().format("mongodb").option("collection", "orders").load();
    Dataset<Row> revenue =
        orders
            .groupBy(col("item").as("_id"))
            .agg(count("*").as("orders"), sum(col("quantity").multiply(col("cents"))).as("cents"));
    // a row replaces the document with its _id, so the job can be repeated
    revenue.write().format("mongodb").option("collection", "revenue").mode("append").save();
    spark.stop();
  }
}
