// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import software.amazon.awssdk.core.checksums.ChecksumSpecs;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRetentionRequest;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Gives the request that extends a lock an MD5, since not all servers know the library's CRC-32.
 */
final class RetentionChecksum implements ExecutionInterceptor {
  @Override
  public SdkHttpRequest modifyHttpRequest(
      Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
    if (!(context.request() instanceof PutObjectRetentionRequest)) {
      return context.httpRequest();
    }
    attributes.putAttribute(
        SdkExecutionAttribute.RESOLVED_CHECKSUM_SPECS, ChecksumSpecs.builder().build());
    try (InputStream body =
        context.requestBody().orElseThrow().contentStreamProvider().newStream()) {
      return context.httpRequest().toBuilder()
          .putHeader("Content-MD5", Md5Utils.md5AsBase64(body))
          .build();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
