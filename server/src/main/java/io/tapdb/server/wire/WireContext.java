// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeLog;
import java.util.concurrent.Executor;

/**
 * What all connections of the wire protocol share.
 *
 * @param packers threads that encode and decode long messages
 */
record WireContext(Dispatcher dispatcher, Limits limits, NodeLog log, Executor packers) {}
