// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What a port serves.
 *
 * @param probes by their paths. They are open to all, and run on the event loop, so they must not
 *     block
 * @param pages answers all other requests, on a thread that may wait
 */
public record Site(Map<String, BooleanSupplier> probes, Function<Request, Response> pages) {}
