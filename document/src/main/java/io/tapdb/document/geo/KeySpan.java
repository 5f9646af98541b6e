// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

/** The keys of a {@link Grid} from the first to the last, both included. */
public record KeySpan(long first, long last) {}
