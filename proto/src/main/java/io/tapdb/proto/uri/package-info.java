// SPDX-License-Identifier: Apache-2.0
/**
 * {@link io.tapdb.proto.uri.LoginBounds} keeps the driver and the tools from taking a part of a
 * password for a host. Internal to TapDB.
 */
package io.tapdb.proto.uri;
