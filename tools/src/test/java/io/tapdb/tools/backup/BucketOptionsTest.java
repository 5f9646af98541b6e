// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** Options for a bucket that make no sense are refused before anything is asked. */
class BucketOptionsTest {
  @CommandLine.Command
  static final class Both {
    @Mixin BucketOptions.Writing writing;
    @Mixin BucketOptions.Reading reading;
  }

  @ParameterizedTest
  @CsvSource({
    "here, --s3-sse=AES256, need --dir s3://",
    "s3://a, --s3-sse=yes, must be one of",
    "s3://a, --s3-sse=AES256 --s3-sse-kms-key-id=k, does not go with",
    "s3://a, --s3-storage-class=, one word",
    "s3://a, --s3-storage-class=DEEP_ARCHIVE, is an archive",
    "here, --bucket-at=2026-12-21T15:20:00Z, needs --dir s3://",
    "s3://a, --with-later-oplog, needs --bucket-at"
  })
  void refuses(String dir, String options, String message) {
    Both given = CommandLine.populateCommand(new Both(), options.split(" ", -1));
    Place place = new Place.Name().convert(dir);

    assertThatThrownBy(() -> given.reading.applyTo(given.writing.applyTo(place)))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining(message);
  }
}
