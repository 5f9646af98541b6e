// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;

/**
 * The large shapes that were parsed last. Validating a polygon costs far more than testing a point
 * against it, and the same few regions are usually tested again and again. Thread-safe.
 */
final class RecentShapes {
  private static final int MIN_BYTES = 1 << 10;

  private final long maxBytes;

  /** By their BSON, the least recently used first. */
  private final LinkedHashMap<ByteBuffer, Geometry> shapes = new LinkedHashMap<>(16, 0.75f, true);

  private long bytes;

  /**
   * Creates an empty cache.
   *
   * @param maxBytes of BSON; a parsed shape takes several times as much
   */
  RecentShapes(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Parses stored GeoJSON, unless it is known. */
  Geometry parse(Doc geoJson, WorkMeter meter) {
    if (geoJson.length() < MIN_BYTES || geoJson.length() > maxBytes) {
      return GeoJson.parse(geoJson, false, meter);
    }
    Geometry shape = get(ByteBuffer.wrap(geoJson.bytes(), geoJson.offset(), geoJson.length()));
    if (shape == null) {
      shape = GeoJson.parse(geoJson, false, meter);
      put(ByteBuffer.wrap(geoJson.toByteArray()), shape);
    }
    return shape;
  }

  private synchronized Geometry get(ByteBuffer geoJson) {
    return shapes.get(geoJson);
  }

  private synchronized void put(ByteBuffer geoJson, Geometry shape) {
    if (shapes.put(geoJson, shape) == null) {
      bytes += geoJson.remaining();
    }
    while (bytes > maxBytes) {
      bytes -= shapes.pollFirstEntry().getKey().remaining();
    }
  }
}
