// SPDX-License-Identifier: Apache-2.0
/**
 * The certificates and keys of a node. {@link io.tapdb.server.security.NodeSecurity} assembles them
 * and replaces them while the node runs. {@code TlsFiles} is what was read for TLS, {@code KeyFile}
 * reads the keys of members, and {@code MemberRule} says which certificates are theirs.
 */
package io.tapdb.server.security;
