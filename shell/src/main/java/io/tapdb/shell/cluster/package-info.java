// SPDX-License-Identifier: Apache-2.0
/**
 * Replica sets on this machine, with a process for each member. {@link
 * io.tapdb.shell.cluster.ClusterCommand} is the command line; {@link io.tapdb.shell.cluster.Layout}
 * describes a set and is stored in its directory; {@link io.tapdb.shell.cluster.LocalCluster}
 * starts, inspects and stops its members, each a {@link io.tapdb.shell.cluster.LocalMember}. {@code
 * LocalAccess} keeps its key and password, and {@code LocalTls} its {@code Certificates}.
 */
package io.tapdb.shell.cluster;
