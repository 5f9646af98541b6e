// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Sets of vectors with the traits of real data that trouble a graph of neighbours. */
public enum VectorShape {
  /** Thirty loose clusters. */
  TOPICS(30, 0.5),
  /** Half are one vector in the midst of all, as a placeholder gives. */
  COPIES(30, 0.5),
  /** Half differ from that vector by a thousandth. */
  NEAR_COPIES(30, 0.5),
  /** Half are copies of others, some forty of each. */
  MANY_COPIES(30, 0.5),
  /** The same with differences of a hundredth. */
  MANY_NEAR_COPIES(30, 0.5),
  TIGHT_CLUSTERS(40, 0.05),
  SMALL_CLUSTERS(400, 0.05),
  LARGE_CLUSTERS(3, 0.05),
  /** One cluster after the other. */
  CLUSTERS_IN_ORDER(60, 0.1),
  /** Each is a small step from the one before. */
  DRIFT(1, 0.1);

  private static final int COPIES_OF_EACH = 40;

  /** Vectors in the order of their insertion, and others from the same clusters. */
  public record Sample(List<float[]> indexed, List<float[]> queries) {}

  private final int clusters;
  private final double spread;

  VectorShape(int clusters, double spread) {
    this.clusters = clusters;
    this.spread = spread;
  }

  /** Draws vectors whose elements are mostly between -3 and 3. */
  public Sample draw(int size, int queries, int dimensions, RandomGenerator random) {
    List<float[]> centers = new ArrayList<>();
    float[] middle = new float[dimensions];
    while (centers.size() < clusters) {
      centers.add(near(new float[dimensions], 1, random));
      for (int i = 0; i < dimensions; i++) {
        middle[i] += centers.getLast()[i] / clusters;
      }
    }
    List<float[]> indexed = new ArrayList<>();
    while (indexed.size() < size) {
      indexed.add(next(indexed, size, centers, middle, random));
    }
    if (this != CLUSTERS_IN_ORDER && this != DRIFT) {
      Collections.shuffle(indexed, random);
    }
    List<float[]> around = this == DRIFT ? indexed : centers;
    return new Sample(
        indexed,
        Stream.generate(() -> near(around.get(random.nextInt(around.size())), spread, random))
            .limit(queries)
            .toList());
  }

  private float[] next(
      List<float[]> before,
      int size,
      List<float[]> centers,
      float[] middle,
      RandomGenerator random) {
    int number = before.size();
    float[] plain = near(centers.get((int) ((long) number * clusters / size)), spread, random);
    boolean isCopy = number % 2 == 1;
    int original = number - number % (2 * COPIES_OF_EACH);
    return switch (this) {
      case COPIES -> isCopy ? middle : plain;
      case NEAR_COPIES -> isCopy ? near(middle, 0.001, random) : plain;
      case MANY_COPIES -> isCopy ? before.get(original) : plain;
      case MANY_NEAR_COPIES -> isCopy ? near(before.get(original), 0.01, random) : plain;
      case DRIFT -> number == 0 ? plain : step(before.getLast(), random);
      default -> plain;
    };
  }

  /** Shrinks the vector by as much as the step adds to it. */
  private float[] step(float[] from, RandomGenerator random) {
    float[] next = near(from, spread, random);
    for (int i = 0; i < next.length; i++) {
      next[i] /= (float) Math.sqrt(1 + spread * spread);
    }
    return next;
  }

  /** Adds normal noise of that deviation to each element. */
  public static float[] near(float[] center, double deviation, RandomGenerator random) {
    float[] vector = center.clone();
    for (int i = 0; i < vector.length; i++) {
      vector[i] += (float) (deviation * random.nextGaussian());
    }
    return vector;
  }
}
