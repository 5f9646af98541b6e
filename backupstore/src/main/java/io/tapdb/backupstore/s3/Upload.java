// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import io.tapdb.backupstore.objects.Background;
import io.tapdb.backupstore.s3.UploadHeaders.Checksum;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/**
 * One attempt to store an object: in one request if it fits into a {@link Part}, otherwise as a
 * multipart upload whose parts are sent in parallel. Closing it aborts what is not finished.
 */
final class Upload extends OutputStream {
  private final Bucket bucket;
  private final String name;
  private final UploadHeaders headers;
  private final List<CompletableFuture<CompletedPart>> sent = new ArrayList<>();
  private Part part;
  private String id;

  Upload(Bucket bucket, String name, UploadHeaders headers) {
    this.bucket = bucket;
    this.name = name;
    this.headers = headers;
    this.part = new Part(bucket.buffers());
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    for (int done = 0; done < length; done += part.add(bytes, from + done, length - done)) {
      if (part.isFull()) {
        sendPart();
      }
    }
  }

  private void sendPart() throws IOException {
    for (CompletableFuture<CompletedPart> each : sent) {
      if (each.isCompletedExceptionally()) {
        var unused = Background.await(each);
      }
    }
    if (id == null) {
      CreateMultipartUploadRequest begin =
          CreateMultipartUploadRequest.builder()
              .bucket(bucket.name())
              .key(bucket.key(name))
              .checksumAlgorithm(
                  headers.checksum() == Checksum.CRC32 ? ChecksumAlgorithm.CRC32 : null)
              .storageClass(bucket.storage().storageClass())
              .serverSideEncryption(bucket.storage().encryption())
              .ssekmsKeyId(bucket.storage().kmsKey())
              .build();
      id = bucket.send(name, s3 -> s3.createMultipartUpload(begin)).uploadId();
    }
    Part full = part;
    part = new Part(bucket.buffers());
    UploadPartRequest request =
        UploadPartRequest.builder()
            .bucket(bucket.name())
            .key(bucket.key(name))
            .uploadId(id)
            .partNumber(sent.size() + 1)
            .checksumCRC32(crc32(full))
            .contentMD5(md5(full))
            .build();
    sent.add(Background.start(() -> send(request, full)));
  }

  private CompletedPart send(UploadPartRequest request, Part full) throws IOException {
    try {
      String tag = bucket.send(name, s3 -> s3.uploadPart(request, full.body())).eTag();
      return CompletedPart.builder()
          .partNumber(request.partNumber())
          .eTag(tag)
          .checksumCRC32(request.checksumCRC32())
          .build();
    } finally {
      full.release();
    }
  }

  private String crc32(Part of) {
    return headers.checksum() == Checksum.CRC32 ? of.checksum() : null;
  }

  private String md5(Part of) throws IOException {
    return headers.checksum() == Checksum.MD5 ? of.md5() : null;
  }

  /**
   * Makes the object exist.
   *
   * @param ifAbsent whether a server that can is asked to refuse a name that is taken
   */
  void finish(boolean ifAbsent) throws IOException {
    String condition = ifAbsent && headers.conditional() ? "*" : null;
    if (id == null) {
      PutObjectRequest request =
          PutObjectRequest.builder()
              .bucket(bucket.name())
              .key(bucket.key(name))
              .ifNoneMatch(condition)
              .checksumCRC32(crc32(part))
              .contentMD5(md5(part))
              .storageClass(bucket.storage().storageClass())
              .serverSideEncryption(bucket.storage().encryption())
              .ssekmsKeyId(bucket.storage().kmsKey())
              .build();
      bucket.saw(bucket.send(name, s3 -> s3.putObject(request, part.body())).versionId());
      return;
    }
    sendPart();
    List<CompletedPart> parts = new ArrayList<>();
    for (CompletableFuture<CompletedPart> each : sent) {
      parts.add(Background.await(each));
    }
    CompleteMultipartUploadRequest request =
        CompleteMultipartUploadRequest.builder()
            .bucket(bucket.name())
            .key(bucket.key(name))
            .uploadId(id)
            .ifNoneMatch(condition)
            .multipartUpload(all -> all.parts(parts))
            .build();
    var unused = bucket.send(name, s3 -> s3.completeMultipartUpload(request));
    id = null;
  }

  @Override
  public void close() {
    part.release();
    sent.forEach(Background::awaitQuietly);
    if (id != null) {
      try {
        bucket.abort(name, id);
      } catch (IOException refused) {
        // the next backup tries again
      }
    }
  }
}
