// SPDX-License-Identifier: Apache-2.0
/**
 * A model checker for the replication protocol. {@code Explorer} visits the states of a {@code
 * Model}, and its steps decide by the rules of the product.
 */
package io.tapdb.election.explorer;
