// SPDX-License-Identifier: Apache-2.0
/**
 * The kinds of indexes: which specifications each accepts, and which keys a document has in it.
 *
 * <p>An {@link io.tapdb.engine.index.IndexKind} turns a specification into a {@link
 * io.tapdb.engine.index.KeySource}, which computes {@link io.tapdb.engine.index.IndexKeys}. {@link
 * io.tapdb.engine.index.FieldValues} has the rules for arrays that the kinds share.
 */
package io.tapdb.engine.index;
