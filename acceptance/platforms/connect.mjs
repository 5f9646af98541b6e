// SPDX-License-Identifier: Apache-2.0
// Connects MongoDB's driver for Node.js, which NODE_PATH names, to the node in the guest.

import {createRequire} from 'node:module';

const {MongoClient} = createRequire(import.meta.url)('mongodb');

/** Waits for the node, up to ten minutes. No request is repeated, so each error reaches the test. */
export function connect(port, options = {}) {
  return MongoClient.connect(`mongodb://127.0.0.1:${port}`, {
    directConnection: true,
    serverSelectionTimeoutMS: 600_000,
    // the guest's clock is slow, so it must not time the heartbeats
    serverMonitoringMode: 'poll',
    minHeartbeatFrequencyMS: 2000,
    heartbeatFrequencyMS: 60_000,
    connectTimeoutMS: 600_000,
    // the emulated network is slow
    compressors: ['zlib'],
    retryWrites: false,
    retryReads: false,
    ...options,
  });
}
