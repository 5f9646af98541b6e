// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.MemoryAccount;

/**
 * The accounts of one node; {@link MemoryShares} says what each is for.
 *
 * <pre>
 * node ─┬─ clients ─┬─ connections
 *       │           ├─ operations
 *       │           ├─ cursors
 *       │           └─ transactions
 *       └─ reserve
 * </pre>
 *
 * The store and the catalog add their own. A holder is charged for what it keeps wherever that is:
 * on the heap, in direct buffers or in native code.
 */
public record NodeMemory(
    MemoryAccount node,
    MemoryAccount clients,
    MemoryAccount connections,
    MemoryAccount operations,
    MemoryAccount cursors,
    MemoryAccount transactions,
    MemoryAccount reserve) {

  /** Empty accounts with these limits. */
  public static NodeMemory of(MemoryShares shares) {
    MemoryAccount node = MemoryAccount.root("node", Long.MAX_VALUE);
    MemoryAccount clients = node.child("clients", shares.clients());
    return new NodeMemory(
        node,
        clients,
        clients.child("connections", shares.connections()),
        clients.child("operations", shares.operations()).letWait(),
        clients.child("cursors", shares.cursors()),
        clients.child("transactions", shares.transactions()),
        node.child("reserve", shares.reserve()));
  }
}
