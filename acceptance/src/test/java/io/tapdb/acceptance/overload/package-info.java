// SPDX-License-Identifier: Apache-2.0
/**
 * No request ends or stalls a node. {@code KnownOverloadsTest} sends those that once did, and
 * {@code GeneratedOverloadsTest} draws new ones from a {@code Grammar}. Both write requests as a
 * {@code Recipe}, send them in a {@code Visit}, and watch a {@code Bystander}.
 */
package io.tapdb.acceptance.overload;
