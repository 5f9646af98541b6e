// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.security.cert.CertPathBuilderException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Says in one line why a connection broke, without the inner parts of gRPC and Netty. */
final class BreakText {
  /** The handlers of a channel, which gRPC lists if it breaks before it is established. */
  private static final Pattern PIPELINE =
      Pattern.compile("\\s*Channel Pipeline: \\[.*]|(?<=protocol negotiation) for \\[.*]");

  private BreakText() {}

  static String of(Status status) {
    StringBuilder what = new StringBuilder(status.getCode().name());
    if (status.getDescription() != null) {
      what.append(", ").append(plain(status.getDescription()));
    }
    for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException tls) {
        return describe(tls);
      }
      if (cause.getCause() == null && cause instanceof ConnectException) {
        // such as "Connection refused", which needs no wrapping
        return String.valueOf(cause.getMessage());
      }
      if (cause.getMessage() != null) {
        what.append(" (").append(plain(cause.getMessage())).append(')');
      }
    }
    return what.toString();
  }

  private static String plain(String text) {
    return PIPELINE.matcher(text).replaceAll("").replace("\n", "; ");
  }

  private static String describe(SSLException failure) {
    if (failure instanceof NotSslRecordException) {
      return "TLS failed: the server answers without it";
    }
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return "TLS failed: "
        + (root instanceof CertPathBuilderException
            ? "the server's certificate is not signed by a trusted CA (tlsCAFile)"
            : root.getMessage());
  }
}
