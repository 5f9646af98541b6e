// SPDX-License-Identifier: Apache-2.0
/**
 * {@code tapdb inspect}: what the data directory of a stopped node holds and where it is damaged,
 * without changing it. {@code DirectoryReader} reads the files into {@code DirectoryFacts}; {@code
 * TextReport} and {@code JsonReport} print them; {@code EntryPrinter} prints entries of the oplog.
 */
package io.tapdb.tools.inspect;
