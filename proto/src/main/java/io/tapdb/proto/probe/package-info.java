// SPDX-License-Identifier: Apache-2.0
/**
 * {@link io.tapdb.proto.probe.MongoProbe} tells the driver and the server whether a host that hangs
 * up on gRPC is MongoDB. Internal to TapDB.
 */
package io.tapdb.proto.probe;
