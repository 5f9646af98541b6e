// SPDX-License-Identifier: Apache-2.0
import com.mongodb.spark.sql.connector.read.partitioner.AutoBucketPartitioner;
import com.mongodb.spark.sql.connector.read.partitioner.PaginateBySizePartitioner;
import com.mongodb.spark.sql.connector.read.partitioner.PaginateIntoPartitionsPartitioner;
import com.mongodb.spark.sql.connector.read.partitioner.SamplePartitioner;
import com.mongodb.spark.sql.connector.read.partitioner.SinglePartitionPartitioner;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/** Reads the orders with each partitioner for replica sets, and prints the partitions' sizes. */
public final class Partitions {
  private static final List<Class<?>> PARTITIONERS =
      List.of(
          AutoBucketPartitioner.class,
          SamplePartitioner.class,
          PaginateBySizePartitioner.class,
          PaginateIntoPartitionsPartitioner.class,
          SinglePartitionPartitioner.class);

  private Partitions() {}

  public static void main(String[] arguments) {
    SparkSession spark = SparkSession.builder().getOrCreate();
    for (Class<?> partitioner : PARTITIONERS) {
      Dataset<Row> orders =
          spark
              .read()
              .format("mongodb")
              .schema("_id INT")
              .option("collection", "orders")
              .option("partitioner", partitioner.getName())
              .option("partitioner.options.max.number.of.partitions", 4)
              .load();
      List<Integer> sizes = orders.javaRDD().glom().map(List::size).collect();
      System.out.println(partitioner.getSimpleName() + " " + sizes);
    }
    spark.stop();
  }
}
