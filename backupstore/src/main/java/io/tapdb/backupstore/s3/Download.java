// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Reads an object; when the connection breaks, it asks for the rest. */
final class Download extends InputStream {
  private final Bucket bucket;
  private final String name;
  private final String version;
  private final long length;
  private final String tag;
  private ResponseInputStream<GetObjectResponse> in;
  private long offset;

  /** Opens a version of an object, or the current one if that is null. */
  Download(Bucket bucket, String name, String version) throws IOException {
    this.bucket = bucket;
    this.name = name;
    this.version = version;
    this.in = bucket.send(name, s3 -> s3.getObject(request().build()));
    this.length = Objects.requireNonNullElse(in.response().contentLength(), -1L);
    this.tag = in.response().eTag();
    bucket.saw(in.response().versionId());
  }

  private GetObjectRequest.Builder request() {
    return GetObjectRequest.builder()
        .bucket(bucket.name())
        .key(bucket.key(name))
        .versionId(version);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] into, int from, int wanted) throws IOException {
    if (offset == length) {
      return -1;
    }
    if (in != null) {
      try {
        return readOn(into, from, wanted);
      } catch (IOException | SdkException broken) {
        // the first break is not worth a pause or a word
      }
    }
    return bucket.requests().send(bucket.address().show(name), () -> resume(into, from, wanted));
  }

  private int resume(byte[] into, int from, int wanted) throws IOException {
    close();
    in = bucket.client().getObject(request().range("bytes=" + offset + "-").ifMatch(tag).build());
    if (in.response().contentRange() == null) {
      in.skipNBytes(offset);
    }
    return readOn(into, from, wanted);
  }

  private int readOn(byte[] into, int from, int wanted) throws IOException {
    int read = in.read(into, from, wanted);
    if (read < 0 && offset < length) {
      throw new EOFException("the connection was closed");
    }
    offset += Math.max(read, 0);
    return read;
  }

  @Override
  public void close() {
    try {
      if (in != null) {
        in.close();
      }
    } catch (IOException | SdkException broken) {
      // nothing more is wanted of it
    }
    in = null;
  }
}
