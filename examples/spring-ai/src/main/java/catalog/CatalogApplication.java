// SPDX-License-Identifier: Apache-2.0
package catalog;

import java.util.List;
import java.util.Map;
import org.springframework.ai.document.Document;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.VectorStore;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Stores some products and searches them, without ever waiting for the index. */
@SpringBootApplication
public class CatalogApplication {
  private static final List<Document> PRODUCTS =
      List.of(
          new Document("espresso", "Espresso machine for strong coffee", Map.of("price", 240)),
          new Document("moka", "Moka pot for coffee from the stove", Map.of("price", 30)),
          new Document("teapot", "Glass teapot for loose tea", Map.of("price", 25)));

  public static void main(String[] arguments) {
    SpringApplication.run(CatalogApplication.class, arguments).close();
  }

  @Bean
  CommandLineRunner tour(VectorStore store) {
    return arguments -> {
      store.add(PRODUCTS);
      SearchRequest coffee = SearchRequest.builder().query("strong coffee").topK(1).build();
      print("Strong coffee", store.similaritySearch(coffee));

      SearchRequest cheap = SearchRequest.from(coffee).filterExpression("price < 100").build();
      print("For less than 100", store.similaritySearch(cheap));

      store.delete(List.of("espresso"));
      print("After a delete", store.similaritySearch(coffee));
    };
  }

  private static void print(String title, List<Document> found) {
    System.out.println(title + ": " + found.stream().map(Document::getId).toList());
  }
}
