// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import io.tapdb.backupstore.objects.Background;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Repeats requests while their failure may pass, and words the others. The library repeats each a
 * few times within seconds; this outlasts a server that restarts. Thread-safe.
 */
final class Requests {
  private static final long FIRST_PAUSE_MILLIS = 200;
  private static final long MAX_PAUSE_MILLIS = 5000;
  private static final long WARN_NANOS = 60_000_000_000L;
  private static final Set<Integer> PASSING_STATUS = Set.of(408, 429, 500, 502, 503, 504);
  private static final Set<String> PASSING_CODES =
      Set.of("RequestTimeout", "BadDigest", "IncompleteBody", "OperationAborted", "InternalError");

  private static final Set<String> STALE_CREDENTIALS =
      Set.of(
          "ExpiredToken",
          "InvalidToken",
          "InvalidTokenId",
          "TokenRefreshRequired",
          "InvalidAccessKeyId",
          "SignatureDoesNotMatch");
  private static final Pattern CHECKSUM = Pattern.compile("(?i)checksum|crc-?32|md5");

  /** A request that the server has refused. */
  static final class Refused extends IOException {
    private static final long serialVersionUID = 1L;

    final int status;
    final String code;

    Refused(String message, S3Exception cause) {
      super(message, cause);
      this.status = cause.statusCode();
      this.code = codeOf(cause);
    }

    boolean isAbsent() {
      return status == HttpURLConnection.HTTP_NOT_FOUND && !code.equals("NoSuchBucket");
    }

    boolean isForbidden() {
      return status == HttpURLConnection.HTTP_FORBIDDEN;
    }

    /** Some servers send this code with the status 400. */
    boolean isNotImplemented() {
      return status == HttpURLConnection.HTTP_NOT_IMPLEMENTED || code.equals("NotImplemented");
    }

    boolean isAboutChecksum() {
      return namesChecksum((S3Exception) getCause());
    }
  }

  private final S3Settings settings;
  private final String server;
  private final LongSupplier nanos;
  private boolean answered;

  /** Since when all requests have failed; null if the last one has not. */
  private Long failingSince;

  private Long warnedAt;

  Requests(S3Settings settings, String server, LongSupplier nanos) {
    this.nanos = nanos;
    this.settings = settings;
    this.server = server;
  }

  /**
   * Sends a request until it succeeds.
   *
   * @param shown how messages refer to its object
   * @throws Refused if the server refuses it for good
   */
  <T> T send(String shown, Background.Work<T> request) throws IOException {
    // an attempt may have been moving for longer than the patience lasts
    Long firstFailure = null;
    for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
      try {
        T reply = request.run();
        succeeded();
        return reply;
      } catch (SdkException | UncheckedIOException | IOException failed) {
        firstFailure = firstFailure == null ? Long.valueOf(nanos.getAsLong()) : firstFailure;
        if (!waitsFor(failed, firstFailure)) {
          String message = shown + ": " + explain(failed);
          throw failed instanceof S3Exception refused
              ? new Refused(message, refused)
              : new IOException(message, failed);
        }
      } catch (IllegalStateException | IllegalArgumentException unusable) {
        // the library's word for a setting that it cannot use
        throw new IOException(shown + ": " + unusable.getMessage(), unusable);
      }
      Background.pause(ThreadLocalRandom.current().nextLong(pause / 2, pause));
    }
  }

  private synchronized void succeeded() {
    answered = true;
    failingSince = null;
  }

  private synchronized boolean waitsFor(Exception failure, long firstFailure) {
    if (!mayPass(failure)) {
      return false;
    }
    long now = nanos.getAsLong();
    failingSince = failingSince == null ? Long.valueOf(now) : failingSince;
    if (Math.max(now - firstFailure, now - failingSince) >= settings.patience().toNanos()
        && !(answered && settings.persists())) {
      return false;
    }
    if (warnedAt == null || now - warnedAt >= WARN_NANOS) {
      warnedAt = now;
      settings.warn().accept(explain(failure) + "; trying again");
    }
    return true;
  }

  /** Settings that have worked once are right, so then only the server's word is final. */
  private boolean mayPass(Exception failure) {
    if (failure instanceof S3Exception refused) {
      return PASSING_STATUS.contains(refused.statusCode())
          || refused.isThrottlingException()
          || PASSING_CODES.contains(codeOf(refused))
          || (answered && canBeRenewed() && STALE_CREDENTIALS.contains(codeOf(refused)));
    }
    Throwable root = rootOf(failure);
    boolean isOfNetwork =
        root instanceof IOException
            && !(root instanceof FileSystemException || root instanceof SSLException);
    return answered || isOfNetwork;
  }

  /** Credentials from anywhere but the variables can change while the process runs. */
  private boolean canBeRenewed() {
    return settings.variable("AWS_ACCESS_KEY_ID").isEmpty();
  }

  private static boolean namesChecksum(S3Exception refused) {
    return refused.awsErrorDetails() != null
        && CHECKSUM
            .matcher(codeOf(refused) + " " + refused.awsErrorDetails().errorMessage())
            .find();
  }

  private String explain(Exception failure) {
    if (failure instanceof S3Exception refused) {
      String code = codeOf(refused);
      String text =
          refused.awsErrorDetails() == null ? null : refused.awsErrorDetails().errorMessage();
      return server
          + " answers "
          + (refused.statusCode() + " " + code).strip()
          + (text == null || text.isBlank() ? "" : " (" + text.strip() + ")")
          + (code.isEmpty() ? meaning(refused.statusCode()) : advice(refused));
    }
    Throwable root = rootOf(failure);
    if (String.valueOf(failure.getMessage()).startsWith("Unable to load credentials from any")) {
      return "there are no credentials for S3; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE";
    }
    if (root instanceof GeneralSecurityException) {
      return "the certificate of "
          + server
          + " is not accepted ("
          + root.getMessage()
          + "); name its CA in AWS_CA_BUNDLE";
    }
    if (root instanceof FileSystemException file) {
      return file.getFile() + " cannot be read";
    }
    return root instanceof IOException
        ? server
            + " does not answer ("
            + (root instanceof UnknownHostException ? "unknown host " : "")
            + root.getMessage()
            + ")"
        : String.valueOf(failure.getMessage());
  }

  /** The answer to an upload that has asked for consent arrives without its text. */
  private static String meaning(int status) {
    return switch (status) {
      case 403 -> " (it is forbidden, or a quota is used up)";
      case 507 -> " (it has no room)";
      default -> "";
    };
  }

  private static String advice(S3Exception refused) {
    return switch (codeOf(refused)) {
      case "NoSuchBucket" -> "; create the bucket first";
      case "InvalidAccessKeyId", "SignatureDoesNotMatch" -> "; check the access key and its secret";
      case "AuthorizationHeaderMalformed", "PermanentRedirect" -> "; check AWS_REGION";
      case "ExpiredToken" -> "; renew the credentials";
      case "BadDigest" -> "";
      default ->
          namesChecksum(refused)
              ? "; if it refuses checksums, set AWS_REQUEST_CHECKSUM_CALCULATION=when_required"
              : "";
    };
  }

  private static String codeOf(S3Exception refused) {
    return refused.awsErrorDetails() == null
        ? ""
        : Objects.toString(refused.awsErrorDetails().errorCode(), "");
  }

  private static Throwable rootOf(Throwable failure) {
    return failure.getCause() == null ? failure : rootOf(failure.getCause());
  }
}
