// SPDX-License-Identifier: Apache-2.0
/** Reads MongoDB's oplog for the restore of a dump and for a live move. */
package io.tapdb.tools.oplog;
