// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import io.tapdb.backupstore.objects.Background;
import java.io.IOException;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * The credentials of a profile whose files somebody renews while the tool runs. Files without
 * usable credentials may be half written, so the last ones then stay, and no other identity stands
 * in.
 */
final class RenewedCredentials implements AwsCredentialsProvider {
  private final Background.Work<ProfileFile> reading;
  private final String profile;
  private ProfileFile files;
  private AwsCredentialsProvider provider;

  /** Begins with the provider that was made from these files. */
  RenewedCredentials(
      Background.Work<ProfileFile> reading,
      String profile,
      ProfileFile files,
      AwsCredentialsProvider provider) {
    this.reading = reading;
    this.profile = profile;
    this.files = files;
    this.provider = provider;
  }

  /** Reading two small files costs less than the request that is to be signed. */
  @Override
  public synchronized AwsCredentials resolveCredentials() {
    try {
      ProfileFile now = reading.run();
      if (!now.profiles().equals(files.profiles())) {
        AwsCredentialsProvider renewed =
            ProfileCredentialsProvider.builder().profileFile(now).profileName(profile).build();
        AwsCredentials credentials = renewed.resolveCredentials();
        files = now;
        provider = renewed;
        return credentials;
      }
    } catch (IOException | RuntimeException unusable) {
      // the next request looks again
    }
    return provider.resolveCredentials();
  }
}
