// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.bson.BinaryVector;
import org.bson.BsonBinary;

/** Vectors to index, and others to search for. */
record Vectors(List<float[]> indexed, List<float[]> queries) {
  private static final int DIMENSIONS = 384;

  /** Like embeddings, the generated vectors vary in far fewer directions than they have. */
  private static final int DIRECTIONS = 16;

  /** Reads a file in which each vector is its length and its floats, all little-endian. */
  static Vectors in(Path file, int indexed, int queries) throws IOException {
    List<float[]> all = new ArrayList<>();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      while (all.size() < indexed + queries) {
        ByteBuffer head = next(in, Integer.BYTES);
        int length = head.remaining() < Integer.BYTES ? 0 : Math.clamp(head.getInt(), 0, 1 << 16);
        FloatBuffer floats = next(in, Float.BYTES * length).asFloatBuffer();
        if (length == 0 || floats.remaining() < length) {
          throw new IOException(
              file + " has " + all.size() + " vectors, fewer than --documents and --queries need");
        }
        all.add(new float[length]);
        floats.get(all.getLast());
      }
    }
    return split(all, indexed);
  }

  private static ByteBuffer next(InputStream in, int bytes) throws IOException {
    return ByteBuffer.wrap(in.readNBytes(bytes)).order(ByteOrder.LITTLE_ENDIAN);
  }

  static Vectors generated(int indexed, int queries) {
    SplittableRandom random = new SplittableRandom(1);
    double[] directions = random.doubles(DIRECTIONS * DIMENSIONS, -1, 1).toArray();
    List<float[]> all = new ArrayList<>();
    while (all.size() < indexed + queries) {
      float[] vector = new float[DIMENSIONS];
      for (int direction = 0; direction < DIRECTIONS; direction++) {
        double weight = random.nextGaussian();
        for (int i = 0; i < DIMENSIONS; i++) {
          vector[i] += (float) (weight * directions[direction * DIMENSIONS + i]);
        }
      }
      all.add(vector);
    }
    return split(all, indexed);
  }

  private static Vectors split(List<float[]> all, int indexed) {
    return new Vectors(all.subList(0, indexed), all.subList(indexed, all.size()));
  }

  int dimensions() {
    return indexed.getFirst().length;
  }

  float[] query(int number) {
    return queries.get(number % queries.size());
  }

  /** A further vector for any number, which lies between two of the indexed ones. */
  float[] further(int number) {
    SplittableRandom random = new SplittableRandom(number);
    float[] mixed = indexed.get(random.nextInt(indexed.size())).clone();
    float[] other = indexed.get(random.nextInt(indexed.size()));
    for (int i = 0; i < mixed.length; i++) {
      mixed[i] += other[i] / 2;
    }
    return mixed;
  }

  static BsonBinary binary(float[] vector) {
    return new BsonBinary(BinaryVector.floatVector(vector));
  }
}
