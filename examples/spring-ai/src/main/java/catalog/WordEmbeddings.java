// SPDX-License-Identifier: Apache-2.0
package catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.Embedding;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.stereotype.Component;

/**
 * Stands in for a model: texts are similar if they have the same words. For a real one, delete this
 * class, and add one of Spring AI's starters for models.
 */
@Component
class WordEmbeddings implements EmbeddingModel {
  private static final int DIMENSIONS = 256;

  @Override
  public EmbeddingResponse call(EmbeddingRequest request) {
    List<Embedding> embeddings = new ArrayList<>();
    for (String text : request.getInstructions()) {
      float[] vector = new float[DIMENSIONS];
      for (String word : text.toLowerCase(Locale.ROOT).split("\\W+", -1)) {
        vector[Math.floorMod(word.hashCode(), DIMENSIONS)]++;
      }
      embeddings.add(new Embedding(vector, embeddings.size()));
    }
    return new EmbeddingResponse(embeddings);
  }

  @Override
  public float[] embed(Document document) {
    return embed(document.getText());
  }
}
