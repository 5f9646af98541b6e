// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import io.tapdb.server.peer.RemoteTls;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** The files for TLS that URIs name for other clients, and that MongoDB's Java driver ignores. */
final class PemOptions {
  private PemOptions() {}

  /** The context for the files of a URI, if it names any. */
  static Optional<SSLContext> of(String uri) {
    Optional<Path> caFile = option(uri, "tlsCAFile").map(Path::of);
    Optional<Path> own = option(uri, "tlsCertificateKeyFile").map(Path::of);
    if (caFile.isEmpty() && own.isEmpty()) {
      return Optional.empty();
    }
    String password = option(uri, "tlsCertificateKeyFilePassword").orElse(null);
    try {
      return Optional.of(
          new RemoteTls.Files(caFile.orElse(null), own.orElse(null), password, false, false)
              .context());
    } catch (IOException unusable) {
      throw Failure.lasting(unusable.getMessage());
    }
  }

  private static Optional<String> option(String uri, String name) {
    return Pattern.compile("(?i)[?&]" + name + "=([^&]*)")
        .matcher(uri)
        .results()
        .findFirst()
        .map(
            found -> URLDecoder.decode(found.group(1).replace("+", "%2B"), StandardCharsets.UTF_8));
  }
}
