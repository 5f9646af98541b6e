// SPDX-License-Identifier: Apache-2.0
/**
 * What both ends of a TLS connection need: {@link io.tapdb.proto.tls.Pem} reads certificates from
 * files, {@link io.tapdb.proto.tls.KeyedCertificate} is what one end shows, and {@link
 * io.tapdb.proto.tls.Trust} is how the other end checks it. Internal to TapDB.
 */
package io.tapdb.proto.tls;
