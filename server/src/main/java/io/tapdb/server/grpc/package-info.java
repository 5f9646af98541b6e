// SPDX-License-Identifier: Apache-2.0
/**
 * The gRPC front end. {@link io.tapdb.server.grpc.GrpcFrontEnd} is the server; {@code TapDbService}
 * implements the service of {@code tapdb.proto}: {@code SessionStream} runs pipelined commands,
 * {@code CursorStream} pushes the batches of a cursor. {@code SignsOfLife} tells a slow line from a
 * dead one.
 */
package io.tapdb.server.grpc;
