// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.backupstore.objects.ObjectStore;
import io.tapdb.backupstore.objects.ObjectStoreContract;
import io.tapdb.harness.s3.S3Programs;
import io.tapdb.harness.s3.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Real S3 servers keep the contract of the port. */
@Tag("full")
class RealServersTest {
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class OnServer extends ObjectStoreContract {
    private final S3Server.Kind kind;
    private S3Server server;

    OnServer(S3Server.Kind kind) {
      this.kind = kind;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
      assumeTrue(S3Programs.installed().isPresent(), S3Programs.MISSING);
      server = S3Server.start(S3Programs.installed().orElseThrow(), kind, directory);
    }

    @AfterAll
    void stop() throws IOException {
      if (server != null) {
        server.close();
      }
    }

    @Override
    protected ObjectStore store() throws IOException {
      return S3Store.open(
          S3Address.parse(S3Server.location("a b+c/" + UUID.randomUUID())),
          new S3Settings(
              server.environment(),
              S3Storage.DEFAULT,
              Duration.ofMinutes(1),
              false,
              true,
              warning -> {}));
    }

    @Override
    protected int manyObjects() {
      return 1001;
    }

    @Override
    protected boolean refusesTakenNames() {
      return kind == S3Server.Kind.SEAWEEDFS;
    }
  }

  @Nested
  class SeaweedFs extends OnServer {
    SeaweedFs() {
      super(S3Server.Kind.SEAWEEDFS);
    }
  }

  @Nested
  class Rclone extends OnServer {
    Rclone() {
      super(S3Server.Kind.RCLONE);
    }
  }
}
