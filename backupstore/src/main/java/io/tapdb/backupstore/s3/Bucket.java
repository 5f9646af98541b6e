// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * What the requests to one place in S3 share.
 *
 * @param hasVersions whether an answer has named a version
 */
record Bucket(
    S3Address address,
    S3Client client,
    Requests requests,
    Part.Pool buffers,
    S3Storage storage,
    AtomicBoolean hasVersions) {
  String name() {
    return address.bucket();
  }

  String key(String object) {
    return address.key(object);
  }

  /** What the keys of a directory's objects begin with. */
  String prefixOf(String directory) {
    return key(directory.isEmpty() ? "" : directory + "/");
  }

  /** Takes note of the version in an answer, which may have none. */
  void saw(String version) {
    if (version != null && !version.isEmpty() && !version.equals("null")) {
      hasVersions.set(true);
    }
  }

  /** Sends a request about an object, and repeats it if need be. */
  <T> T send(String object, Function<S3Client, T> request) throws IOException {
    return requests.send(address.show(object), () -> request.apply(client));
  }

  /** Drops a multipart upload with its parts. */
  void abort(String object, String id) throws IOException {
    var unused =
        send(
            object,
            s3 -> s3.abortMultipartUpload(of -> of.bucket(name()).key(key(object)).uploadId(id)));
  }
}
