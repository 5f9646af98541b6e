// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import java.util.NavigableMap;

/**
 * Documents of a collection in memory, as one member hands them to another.
 *
 * @param at the entry as of which they are
 * @param upTo there are no others between the record id that was asked for and this one; {@link
 *     HeldRecords#ALL} for the last part
 * @param documents by record id
 */
public record MemoryPart(OpTime at, long upTo, NavigableMap<Long, Doc> documents) {}
