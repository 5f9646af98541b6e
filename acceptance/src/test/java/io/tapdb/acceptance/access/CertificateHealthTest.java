// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static io.tapdb.acceptance.access.SecuredNodes.NOBODY;
import static io.tapdb.acceptance.access.SecuredNodes.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: health warns of a certificate that expires soon. Method: a real set of one member. */
@Tag("full")
class CertificateHealthTest {
  private static List<String> warnings(MongoClient client) {
    Document health = run(client, "admin", "{replSetHealth: 1}");
    assertThat(health.getList("problems", Document.class)).isEmpty();
    return health.getList("warnings", Document.class).stream()
        .map(each -> each.getString("problem"))
        .toList();
  }

  @Test
  void theWarningLastsUntilTheCertificateIsRenewed(@TempDir Path directory) throws IOException {
    try (SecuredNodes set = new SecuredNodes(directory)) {
      set.ca().request("CN=node").expiresIn(Duration.ofDays(10)).issue("node");
      set.startSet(1, set.tlsOptions("requireTLS"));
      MongoClient client = set.direct(0, NOBODY);
      assertThat(warnings(client)).contains("certificateExpiresSoon");

      set.ca().request("CN=node").expiresIn(Duration.ofDays(90)).issue("node");
      run(client, "admin", "{rotateCertificates: 1}");
      assertThat(warnings(client)).doesNotContain("certificateExpiresSoon");
    }
  }
}
