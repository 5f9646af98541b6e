// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import java.util.Map;
import java.util.function.Function;

/**
 * What a port serves.
 *
 * @param probes by their paths
 * @param pages answers all other requests, on a thread that may wait
 */
public record Site(Map<String, Probe> probes, Function<Request, Response> pages) {}
