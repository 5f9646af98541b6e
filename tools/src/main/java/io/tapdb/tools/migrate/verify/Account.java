// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.verify;

import io.tapdb.document.Namespace;

/**
 * What a verification has found of one collection.
 *
 * @param verdict {@code equal}, {@code different} or {@code unknown}
 */
public record Account(Namespace name, long atOrigin, long atTarget, String verdict) {}
