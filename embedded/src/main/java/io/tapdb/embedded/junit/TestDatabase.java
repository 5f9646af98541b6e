// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded.junit;

/**
 * An empty database that belongs to one test, and is dropped after it.
 *
 * @param uri the connection string of the set, with this as its default database
 */
public record TestDatabase(String name, String uri) {}
