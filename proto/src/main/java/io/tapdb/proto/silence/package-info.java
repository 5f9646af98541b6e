// SPDX-License-Identifier: Apache-2.0
/**
 * {@link io.tapdb.proto.silence.Silence} decides for the server, the driver and the tools when a
 * transfer is given up. Internal to TapDB.
 */
@NullMarked
package io.tapdb.proto.silence;

import org.jspecify.annotations.NullMarked;
