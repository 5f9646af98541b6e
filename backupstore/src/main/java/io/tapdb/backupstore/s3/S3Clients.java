// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Builds the library's client from the variables and the profile, as the tools of AWS read them.
 */
final class S3Clients {
  static final Duration CONNECT = Duration.ofSeconds(10);
  static final Duration SILENCE = Duration.ofSeconds(30);

  /** Longer, because an upload's progress shows only piece by piece, and several share the line. */
  private static final Duration UPLOAD_SILENCE = Duration.ofMinutes(2);

  private final S3Settings settings;
  private final ProfileFile files;
  private final String profile;

  S3Clients(S3Settings settings) throws IOException {
    this.settings = settings;
    this.files = profileFiles();
    this.profile = settings.variable("AWS_PROFILE", "AWS_DEFAULT_PROFILE").orElse("default");
  }

  private ProfileFile profileFiles() throws IOException {
    ProfileFile.Aggregator all = ProfileFile.aggregator();
    add(all, ProfileFile.Type.CREDENTIALS, "AWS_SHARED_CREDENTIALS_FILE", "credentials");
    add(all, ProfileFile.Type.CONFIGURATION, "AWS_CONFIG_FILE", "config");
    return all.build();
  }

  private void add(ProfileFile.Aggregator all, ProfileFile.Type type, String variable, String name)
      throws IOException {
    String home = settings.variable("HOME").orElse(System.getProperty("user.home"));
    Path file =
        Path.of(
            settings
                .variable(variable)
                .orElse("~/.aws/" + name)
                .replaceFirst("^~(?=/)", Matcher.quoteReplacement(home)));
    if (Files.isRegularFile(file) && Files.isReadable(file)) {
      try {
        all.addFile(ProfileFile.builder().type(type).content(file).build());
      } catch (IllegalArgumentException | UncheckedIOException malformed) {
        throw new IOException(
            file + " is not a file of profiles: " + malformed.getMessage(), malformed);
      }
    }
  }

  /** What a variable says, or else the profile. */
  private Optional<String> setting(String property, String... variables) {
    return settings
        .variable(variables)
        .or(() -> files.profile(profile).flatMap(of -> of.property(property)));
  }

  /** Whether uploads carry a checksum, which a few servers refuse. */
  boolean sendsChecksums() {
    return !setting("request_checksum_calculation", "AWS_REQUEST_CHECKSUM_CALCULATION")
        .orElse("")
        .equalsIgnoreCase("when_required");
  }

  /** The server, unless it is that of AWS. */
  Optional<URI> endpoint() throws IOException {
    Optional<String> given =
        settings
            .variable("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
            .or(
                () ->
                    setting("services")
                        .flatMap(name -> files.getSection("services", name))
                        .flatMap(of -> of.property("s3.endpoint_url")))
            .or(() -> setting("endpoint_url"));
    try {
      URI uri = given.isEmpty() ? null : new URI(given.get().replaceFirst("/+$", ""));
      if (uri == null
          || (given.get().matches("(?i)https?://[^@]+") && uri.getAuthority() != null)) {
        return Optional.ofNullable(uri);
      }
    } catch (URISyntaxException malformed) {
      // its message would repeat a password
    }
    throw new IOException(
        "AWS_ENDPOINT_URL must be a URL such as https://s3.example.com:9000, without a user");
  }

  S3Client build() throws IOException {
    Optional<URI> endpoint = endpoint();
    boolean isPlain = endpoint.filter(uri -> uri.getScheme().equalsIgnoreCase("http")).isPresent();
    S3ClientBuilder builder =
        S3Client.builder()
            .httpClient(new WatchedUploads(http(isPlain), UPLOAD_SILENCE))
            .credentialsProvider(credentials())
            .region(
                Region.of(
                    setting("region", "AWS_REGION", "AWS_DEFAULT_REGION").orElse("us-east-1")))
            // checksums go into a header: many servers do not know the library's trailers
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
            .overrideConfiguration(
                all ->
                    all.addExecutionInterceptor(new RetentionChecksum())
                        .defaultProfileFile(files)
                        .defaultProfileName(profile));
    if (isPlain && settings.contentIsSealed()) {
      builder.putAuthScheme(new UnsignedContent());
    }
    if (endpoint.isEmpty()) {
      return builder.crossRegionAccessEnabled(true).build();
    }
    boolean isVirtual = setting("s3.addressing_style").orElse("").equals("virtual");
    return builder.endpointOverride(endpoint.get()).forcePathStyle(!isVirtual).build();
  }

  private SdkHttpClient http(boolean isPlain) throws IOException {
    ProxyConfiguration proxy =
        ProxyConfiguration.builder().scheme(isPlain ? "http" : "https").build();
    UrlConnectionHttpClient.Builder http =
        UrlConnectionHttpClient.builder()
            .connectionTimeout(CONNECT)
            .socketTimeout(SILENCE)
            .proxyConfiguration(proxy);
    Optional<Path> bundle =
        setting("ca_bundle", "AWS_CA_BUNDLE").filter(any -> !isPlain).map(Path::of);
    SSLSocketFactory tls = null;
    if (isPlain) {
      // or the JVM's certificates would be read for nothing
      http.tlsTrustManagersProvider(() -> new TrustManager[0]);
    }
    if (bundle.isPresent()) {
      try {
        TrustManager[] trusted = trusting(bundle.get());
        http.tlsTrustManagersProvider(() -> trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trusted, null);
        tls = context.getSocketFactory();
      } catch (GeneralSecurityException malformed) {
        throw new IOException(
            bundle.get() + " of AWS_CA_BUNDLE has no certificates in PEM", malformed);
      }
    }
    return proxy.host() == null ? new BulkHttpClient(http.build(), tls) : http.build();
  }

  private static TrustManager[] trusting(Path bundle) throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(bundle)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca-" + store.size(), each);
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return factory.getTrustManagers();
    }
  }

  /**
   * In the order of the library's chain. A source that is named is the only one: its failure is
   * reported, and no other identity stands in.
   */
  private AwsCredentialsProvider credentials() throws IOException {
    Optional<String> id = settings.variable("AWS_ACCESS_KEY_ID");
    Optional<String> secret = settings.variable("AWS_SECRET_ACCESS_KEY");
    if (id.isPresent() != secret.isPresent()) {
      throw new IOException("AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY must be set together");
    }
    if (id.isPresent()) {
      Optional<String> token = settings.variable("AWS_SESSION_TOKEN");
      if (!(id.get() + token.orElse("")).matches("[!-~]+")) {
        // the HTTP client would print the header
        throw new IOException(
            "AWS_ACCESS_KEY_ID or AWS_SESSION_TOKEN has a space or line break in it");
      }
      return StaticCredentialsProvider.create(
          token.isPresent()
              ? AwsSessionCredentials.create(id.get(), secret.get(), token.get())
              : AwsBasicCredentials.create(id.get(), secret.get()));
    }
    if (settings.variable("AWS_WEB_IDENTITY_TOKEN_FILE").isPresent()) {
      return WebIdentityTokenFileCredentialsProvider.create();
    }
    return new RenewedCredentials(this::profileFiles, profile, files, ofProfile());
  }

  private AwsCredentialsProvider ofProfile() throws IOException {
    if (profile.equals("default")) {
      return DefaultCredentialsProvider.builder().profileFile(files).build();
    }
    if (files.profile(profile).isEmpty()) {
      throw new IOException("the files of AWS have no profile '" + profile + "'");
    }
    return ProfileCredentialsProvider.builder().profileFile(files).profileName(profile).build();
  }
}
