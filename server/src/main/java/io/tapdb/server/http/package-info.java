// SPDX-License-Identifier: Apache-2.0
/**
 * HTTP for probes, metrics and the console. {@link io.tapdb.server.http.HttpListener} passes
 * requests to a {@link io.tapdb.server.http.Site}, which logs their senders in with {@link
 * io.tapdb.server.http.HttpLogins} and runs {@link io.tapdb.server.http.LocalCommands} for them.
 */
package io.tapdb.server.http;
